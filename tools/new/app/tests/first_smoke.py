#!/usr/bin/env python3
"""Places one order before any fault, so that a shop that refuses all of them cannot pass."""
import os
from http.client import HTTPConnection

api = HTTPConnection("api", 8080)
api.request("POST", "/orders/0")
assert api.getresponse().status == 204
with open(os.environ["SHARED"] + "/accepted", "w") as accepted:
    print(0, file=accepted)
