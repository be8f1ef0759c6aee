#!/usr/bin/env python3
"""Places a few orders under faults, and records those that the shop has accepted."""
import os
import random
import time
from contextlib import closing
from http.client import HTTPConnection, HTTPException

for _ in range(5):
    order = random.randrange(1_000_000)
    try:
        with closing(HTTPConnection("api", 8080, timeout=2)) as api:
            api.request("POST", f"/orders/{order}")
            if api.getresponse().status == 204:
                with open(os.environ["SHARED"] + "/accepted", "a") as accepted:
                    print(order, file=accepted)
    except (OSError, HTTPException) as error:
        print(f"the outcome of order {order} is unknown: {error}")
    time.sleep(0.1)
