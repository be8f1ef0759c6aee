"""An HTTP server, whose behaviour is the function that its argument names."""
import os
import socket
import sys
import time

server = socket.create_server(("", 80))


def serve_one(status, timeout=0.2):
    """Responds with the result of `status(path)`, unless the request does not arrive in time."""
    server.settimeout(timeout)
    try:
        with server.accept()[0] as client, client.makefile("rb") as request:
            client.settimeout(timeout)
            path = request.readline().partition(b" ")[2].partition(b" ")[0]
            while request.readline().strip():
                pass
            client.sendall(b"HTTP/1.0 %d x\r\nContent-Length: 0\r\n\r\n" % status(path))
    except OSError:
        pass


def fails_after_a_pause():
    """Only a restart heals it."""
    status = 200
    while True:
        began = time.monotonic()
        serve_one(lambda path: status)
        if 0.7 < time.monotonic() - began < 600:
            status = 500


def fails_if_killed_while_dirty():
    """It is dirty for a moment in each request, but only if $RARE is set."""
    def status(path):
        if "RARE" in os.environ:
            open("dirty", "w").close()
            os.remove("dirty")
        return 500 if was_dirty else 200

    was_dirty = os.path.exists("dirty")
    while True:
        serve_one(status)


def hangs_after_a_restart():
    """It listens, but accepts no connection for $DELAY seconds."""
    if os.path.exists("booted"):
        time.sleep(int(os.environ["DELAY"]))
    else:
        os.mkdir("booted")
    while True:
        serve_one(lambda path: 200, timeout=None)


def looks_for_files():
    while True:
        serve_one(lambda path: 200 if os.path.exists(b"." + path) else 404)


globals()[sys.argv[1]]()
