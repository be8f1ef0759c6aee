"""Pays for each order at a stub. $CALLS lists the calls, each with a path, a key and a body."""
import base64
import json
import os
import socket

from small_api import serve_in_turn

orders = ["none"]


def pay(request):
    order, reply = request.path.removeprefix("/orders/"), ""
    for call in os.environ["CALLS"].split(";"):
        text = call.replace("HIDDEN", base64.b32encode(order.encode()).decode()).replace("ORDER", order)
        path, key, body = text.replace("REPLY", reply).replace("EARLIER", orders[-1]).split()
        header = os.environ.get("HEADER", "Idempotency-Key")
        with socket.create_connection(("pay", 80), 3) as stub:
            stub.sendall(f"POST {path} HTTP/1.0\r\n{header}: {key.strip('-')}\r\n"
                         f"Content-Length: {len(body)}\r\n\r\n{body}".encode())
            reply = json.loads(stub.makefile().read().rpartition("\n")[2]).get("id", reply)
    orders.append(order)


serve_in_turn(pay)
