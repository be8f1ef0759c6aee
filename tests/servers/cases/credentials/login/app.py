"""Logs all that it receives and issues, and loses every note."""
import base64
import json
import os
from urllib.parse import parse_qsl

from small_api import Response, serve_in_turn


def handle(request):
    user = request.headers.get("authorization", "").removeprefix("Basic ")
    values = [value for _, value in parse_qsl(request.body)]
    print(request.path, request.body, user, base64.b64decode(user), *values, json.dumps(values))
    print([value.encode() for value in values], json.dumps(json.dumps(values)))
    if request.path != "/login":
        return Response(404 if request.method == "GET" else 201, "{}")
    sid, token, cookie = ("S3CRT-" + os.urandom(size).hex() for size in (4, 400, 8))
    print("issued", sid, token, cookie)
    return Response(200, json.dumps({"sid": sid, "token": token}), ["Set-Cookie: s=" + cookie])


serve_in_turn(handle)
