"""Half of a response is taken for the whole."""
import os
import sys

import requests
from web import FIXED, serve

if sys.argv[1] == "files":
    serve(lambda method, what, name: (200, "x" * 2000 + "END"))


def handle(method, what, order):
    try:
        answer = requests.get("http://files:8080/reports/1", timeout=3)
    except requests.RequestException:
        return 503, "later"
    if answer.status_code != 200 or FIXED and len(answer.content) != int(answer.headers["Content-Length"]):
        return 503, "later"
    if not answer.text.endswith("END"):
        os.abort()  # stands for storing half of a file
    return 200, "ok"


serve(handle)
