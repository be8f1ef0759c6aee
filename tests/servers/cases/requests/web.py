"""An API charges each order at a second service, and retries after any error.

The argument is `api`, `payments` or `audit`. The API responds with $STATUS. With $ONCE, the second service
ignores repeated orders.
"""
import os
import socket
import sys

from small_api import Response, serve_in_turn

charges = []


def call_payments(method, body=""):
    with socket.create_connection((b"payments", 80), 2) as peer:
        peer.sendall(f"{method} /charges HTTP/1.1\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head, _, body = peer.makefile(newline="").read().partition("\r\n\r\n")
    if head[9:12] != "200":
        raise OSError(head[9:12])
    return body


def api(request):
    for _ in range(3):
        try:
            call_payments("POST", request.body)
            break
        except OSError as error:
            print("retrying", request.body, error, file=sys.stderr)
    return Response(os.environ.get("STATUS", 200))


def payments(request):
    if request.method == "GET":
        return Response(200, " ".join(charges))
    if not ("ONCE" in os.environ and request.body in charges):
        charges.append(request.body)


def audit():
    orders = call_payments("GET").split()
    for order in orders:
        if orders.count(order) > 1:
            sys.exit(f"{order} was charged twice")


if sys.argv[1] == "audit":
    audit()
else:
    serve_in_turn(globals()[sys.argv[1]])
