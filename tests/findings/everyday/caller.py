import datetime
import os
import socket
import time

from web import FIXED, serve

FLAW, kept, token = os.environ["FLAW"] if not FIXED else "", [], None


def charge(order):
    s = socket.socket()
    s.settimeout(3)
    kept.append(s)
    try:
        s.connect(("payments", 8080))
        s.sendall(f"PUT /charges/{order} HTTP/1.1\r\nHost: payments\r\nContent-Length: 0\r\n\r\n".encode())
        ok = s.recv(4096).startswith(b"HTTP/1.1 2")
    except OSError:
        ok = False
    if ok or FLAW != "leak":
        kept.remove(s)
        s.close()  # leak: a failed call keeps its socket
    return ok


def handle(method, what, order):
    today = datetime.date.today()
    renewal = today.replace(year=today.year + 1) if FLAW == "leap" else today + datetime.timedelta(365)
    deadline = time.monotonic() + 3
    while not charge(order):
        if time.monotonic() > deadline:
            return 503, "try later"
        if FLAW != "storm":
            time.sleep(0.5)  # storm: no pause between attempts
    return 201, f"renews on {renewal}"


serve(handle)
