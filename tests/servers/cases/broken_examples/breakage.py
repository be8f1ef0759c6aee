"""A prefix for a service. From $AFTER seconds after its first start, it hangs, or exits with $CODE."""
import ctypes
import os
import threading
import time


def break_later():
    if not os.path.exists("/tmp/began"):
        open("/tmp/began", "w").close()
    time.sleep(max(0, os.path.getmtime("/tmp/began") + int(os.environ["AFTER"]) - time.time()))
    if "CODE" in os.environ:
        os._exit(int(os.environ["CODE"]))
    while True:
        ctypes.PyDLL(None).sleep(9999)  # This call keeps the interpreter's lock, so all threads stop.


threading.Thread(target=break_later, daemon=True).start()
