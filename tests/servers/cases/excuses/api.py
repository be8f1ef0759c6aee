"""Answers each request, unless $FLAW spoils the third, the first four, or all after a failed call."""
import itertools
import os
import socket
import time

FLAW, server, kept = os.environ["FLAW"], socket.create_server(("", 80)), []
is_stuck = False
for count in itertools.count(1):
    client = server.accept()[0]
    with client.makefile("rb") as request:
        while request.readline().strip():
            continue
    if count == 3 and FLAW == "hangs":
        kept.append(client)
        continue
    if FLAW == "slow":
        time.sleep(0.05)
    try:
        if "RATES" in os.environ:
            with socket.create_connection((b"rates", 80), timeout=1) as rates:
                rates.sendall(b"GET /rates HTTP/1.0\r\n\r\n")
                rates.recv(999)
    except OSError:
        is_stuck = FLAW == "stays-broken"
    has_failed = is_stuck or (count == 3 and FLAW == "fails") or (count < 5 and FLAW == "starts-late")
    try:
        if count == int(os.environ.get("STORES", "0")):
            with open("/data/log", "wb", buffering=0) as log:
                log.write(b"stored")
                os.fsync(log.fileno())
    except OSError:
        has_failed = True
    client.sendall(b"HTTP/1.0 %d x\r\nContent-Length: 0\r\n\r\n" % (500 if has_failed else 200))
    client.close()
