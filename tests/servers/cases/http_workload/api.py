"""An API that passes each order on to a stub, and retries after any error. $MODE selects its bug."""
import os
import socket
import time

MODE = os.environ["MODE"]


def charge(order):
    key = {"key": order, "same-key": "k"}.get(MODE, "")
    for _ in range(3):
        try:
            with socket.create_connection((b"pay", 80), 1) as peer:
                peer.sendall(f"POST /charges HTTP/1.1\r\nIdempotency-Key: {key}\r\n"
                             f"Content-Length: 2000\r\n\r\n{order:>2000}".encode())
                if peer.makefile("rb").read(12).endswith(b"200"):
                    return
        except OSError:
            time.sleep(0.3)


listener, orders = socket.create_server(("", 80)), []
while True:
    with listener.accept()[0] as client:
        request = ""
        while not request.endswith("}"):
            request += client.recv(999).decode()
        orders.append(request.partition("\r\n\r\n")[2])
        refuses = MODE == "refuses" or (MODE == "breaks" and len(orders) > 3)
        if not refuses and not (MODE == "forgets" and len(orders) == 3):
            charge(orders[-1])
        client.sendall(b"HTTP/1.1 404 X\r\n\r\nno route" if refuses else b"HTTP/1.1 201 X\r\n\r\n")
    if MODE == "late" and len(orders) == 5 and os.fork() == 0:
        time.sleep(6)
        charge(orders[0])
        os._exit(0)
