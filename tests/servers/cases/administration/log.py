"""A log of changes in one file, with a thread for each client.

With BUG=race the threads share no lock, and with BUG=deaf a watch omits the last change.
"""
import json
import os
import socket
import threading

BUG = os.environ.get("BUG")
lock = threading.Lock()


def changes():
    with open("a.log") as log:
        return [json.loads(line) for line in log]


def watch(after):
    visible = changes()[:-1] if BUG == "deaf" else changes()
    return [change for change in visible if change[0] > after]


def report_growth():
    assertion = dict(message="the log grows", assert_type="sometimes", condition=True,
                     hit=True, must_hit=True)
    with open(os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"], "a") as sdk:
        print(json.dumps({"antithesis_assert": assertion}), file=sdk)


def put(value):
    revision = len(changes()) + 1
    with open("a.log", "a") as log:
        print(json.dumps([revision, value]), file=log, flush=True)
        if BUG != "race":
            os.fsync(log.fileno())
    if revision == 3:
        report_growth()
    return revision


def serve(peer):
    for line in peer.makefile():
        name, argument = json.loads(line)
        with threading.Lock() if BUG == "race" else lock:
            result = watch(argument) if name == "watch" else put(argument)
        peer.sendall(json.dumps(result).encode() + b"\n")


open("a.log", "a").close()
os.sync()
listener = socket.create_server(("", 7000))
listener.settimeout(0.5)  # Like a real server, it wakes up regularly even without clients.
while True:
    try:
        threading.Thread(target=serve, args=[listener.accept()[0]]).start()
    except TimeoutError:
        pass
