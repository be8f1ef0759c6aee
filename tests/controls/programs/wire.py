"""The TCP server's protocol: each connection carries one request and its response, as lines of JSON."""
import json
import socket

from node import NOT_DONE
from services import error

PORT = 7000
UNKNOWN = 13


def call(server, request, timeout):
    try:
        connection = socket.create_connection((server.encode(), PORT), timeout)
    except OSError:
        return error(NOT_DONE)
    try:
        with connection, connection.makefile("rb") as responses:
            connection.sendall(json.dumps(request).encode() + b"\n")
            return json.loads(responses.readline())
    except (OSError, ValueError):
        return error(UNKNOWN)
