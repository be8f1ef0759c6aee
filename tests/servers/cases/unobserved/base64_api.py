"""Publishes each order in Base64, as a broker's API wants it. The arguments choose other ways and bugs."""
import base64
import http.server
import json
import sys
import urllib.request

ENCODINGS = {
    "wrapped": lambda text: base64.encodebytes(b"x" * 45 + text),  # A line ends within the identifier.
    "url-safe": lambda text: base64.urlsafe_b64encode(b"\xfb\xff" + text).rstrip(b"="),
    "nested": lambda text: base64.b64encode(base64.b64encode(text)),
    "base32": base64.b32encode,
}
encode = next((ENCODINGS[name] for name in sys.argv if name in ENCODINGS), base64.b64encode)


def post(path, value):
    urllib.request.urlopen(urllib.request.Request(
        "http://topic" + path, json.dumps(value).encode(), {"Content-Type": "application/json"}))


class Api(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        if "token" in sys.argv:
            post("/token", {"grant": "client"})
        message = {"data": encode(self.path.encode()).decode()}
        if not ("drops" in sys.argv and self.path[-1] in "012"):
            for _ in range(2 if "repeats" in sys.argv else 1):
                post("/publish", {"messages": [message] * (2 if "batch" in sys.argv else 1)})
        self.send_response(201)
        self.end_headers()


http.server.HTTPServer(("", 8080), Api).serve_forever()
