"""A client may send 100 requests in 10 seconds. If one EXPIRE is lost, its counter never expires."""
import socket

from web import FIXED, serve


def call(*words):
    with socket.create_connection(("cache", 6379), 2) as s:
        s.sendall((f"*{len(words)}\r\n" + "".join(f"${len(w)}\r\n{w}\r\n" for w in words)).encode())
        return int(s.recv(99)[1:])


def handle(*_):
    try:
        count = call("INCR", "rate:client")
        if FIXED:
            call("EXPIRE", "rate:client", "10", "NX")
        elif count == 1:
            call("EXPIRE", "rate:client", "10")
    except (OSError, ValueError):
        count = 0
    return 429 if count > 100 else 201, "{}"


serve(handle)
