"""A front that tries both instances of `api`. MODE says how api-2 fails its calls."""
import itertools
import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

NODE, MODE = os.environ["NODE"], os.environ["MODE"]
calls = itertools.count()


def is_served_by(host):
    try:
        return urlopen(f"http://{host}:8080/", timeout=0.2).status == 200
    except OSError:
        return False


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        number = next(calls)
        if NODE == "front":
            works = any(is_served_by(f"api-{(number + i) % 2 + 1}") for i in range(2))
        elif NODE == "api-2" and MODE == "hangs":
            return time.sleep(999)
        else:
            works = NODE == "api-1" or (MODE == "sheds" and number % 2 == 0)
        self.send_response(200 if works else 503)
        self.send_header("Content-Length", "0")
        self.end_headers()


if NODE == "api-2" and MODE == "refuses":
    time.sleep(999)
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
