"""An API that calls a stub for each request. These variables change its behaviour:

ON_ERROR  what it does after a failed call
RETRIES   makes it repeat a call until that succeeds
FAILS_AT  the number of a request to which it responds with 500
EXITS_AT  the number of the request at which it exits
"""
import itertools
import os
import socket
import threading
import time

kept, only_connects = [], False


def on_error(peer):
    global only_connects
    match os.environ.get("ON_ERROR"):
        case "keeps-socket":
            kept.append(peer)
        case "keeps-file":
            kept.append(open("/dev/null"))
        case "keeps-thread":
            threading.Timer(9999, print).start()
        case "fills-pool":
            kept[:] = kept[-30:] + [peer]
        case "closes-late":
            threading.Timer(55, peer.close).start()
        case "backs-off":
            time.sleep(0.2)
        case "only-connects":
            only_connects = True
        case unknown:
            assert unknown is None


def charge():
    if only_connects:
        socket.create_connection(("payments", 80)).close()
        return 200
    peer = socket.socket()
    peer.setsockopt(socket.SOL_TCP, socket.TCP_USER_TIMEOUT, 1000)
    peer.settimeout(4)
    try:
        peer.connect(("payments", 80))
        peer.sendall(b"PUT /charges HTTP/1.1\r\nAuthorization: x\r\nConnection: close\r\n\r\n")
        print(b"".join(iter(lambda: peer.recv(999), b"")), flush=True)
        return 200
    except OSError as error:
        print("error:", error, flush=True)
        on_error(peer)
        return 503


server = socket.create_server(("", 80))
for number in itertools.count(1):
    with server.accept()[0] as client, client.makefile("rb") as request:
        while request.readline().strip():
            pass
        status = charge()
        while status != 200 and "RETRIES" in os.environ:
            status = charge()
        if str(number) == os.environ.get("FAILS_AT"):
            status = 500
        if str(number) == os.environ.get("EXITS_AT"):
            break
        client.sendall(b"HTTP/1.0 %d x\r\nContent-Length: 0\r\n\r\n" % status)
