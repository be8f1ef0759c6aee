"""Calls the $BACKENDS in turn, and hides the failure of one by calling the next.

It ejects a backend that has failed for $EJECTS seconds. With $PREFERS_FIRST, the second one is a backup.
"""
import os
import socket
import time

BACKENDS = os.environb[b"BACKENDS"].split()


def is_served_by(host, request):
    with socket.socket() as backend:
        backend.settimeout(0.2)
        try:
            backend.connect((host, 80))
            backend.sendall(request)
            return backend.recv(999)[9:12] == b"200"
        except OSError:
            return False


listener, turn, ejected_until = socket.create_server(("", 80)), 0, {}
while True:
    with listener.accept()[0] as client:
        request = client.recv(999)
        if "PREFERS_FIRST" in os.environ:
            turn = -1
        for _ in range(2):
            turn = (turn + 1) % len(BACKENDS)
            if turn in ejected_until and time.monotonic() < ejected_until[turn]:
                continue
            if is_served_by(BACKENDS[turn], request):
                break
            ejected_until[turn] = time.monotonic() + int(os.environ["EJECTS"])
        client.sendall(b"HTTP/1.1 200 X\r\n\r\n")
