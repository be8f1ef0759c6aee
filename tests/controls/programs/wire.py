"""The TCP server's protocol: each connection carries one request and its response, as lines of JSON."""
import _socket

import lean_json as json
from node import NOT_DONE
from services import error

PORT = 7000
UNKNOWN = 13


def call(server, request, timeout):
    connection, code, response = _socket.socket(), NOT_DONE, b""
    try:
        connection.settimeout(timeout)
        connection.connect((server.encode(), PORT))
        code = UNKNOWN
        connection.sendall(json.dumps(request).encode() + b"\n")
        while not response.endswith(b"\n") and (more := connection.recv(9999)):
            response += more
        return json.loads(response)
    except (OSError, ValueError):
        return error(code)
    finally:
        connection.close()
