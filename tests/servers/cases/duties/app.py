"""`api` forwards each line over one connection to `db`. The argument is the role, and $BUG a defect."""
import _thread
import os
import socket
import sys
import time

BUG, STARTED = os.environ["BUG"], time.time()
upstream = None


def db(line):
    return "ok"


def api(line):
    global upstream
    if BUG == "sick":
        return "error"
    if BUG == "hangs" and time.time() > STARTED + 3:
        time.sleep(1e6)
    try:
        upstream = upstream or socket.create_connection((b"db", 7000), 0.5).makefile("rw")
        print(line, file=upstream, flush=True)
        if not upstream.readline():
            raise OSError
        return "ok"
    except OSError:
        if BUG == "quits":
            os._exit(0)
        if BUG != "no-reconnect":
            upstream = None
        return "error"


def handle(connection, role):
    try:
        with connection, connection.makefile("rw") as stream:
            for line in stream:
                print(role(line.strip()), file=stream, flush=True)
    except OSError:
        pass


with open("state", "w") as state:
    state.write("some data")
listener = socket.create_server(("", 7000))
while True:
    _thread.start_new_thread(handle, (listener.accept()[0], globals()[sys.argv[1]]))
