#!/usr/bin/env python3
"""After the faults, every accepted order must be charged exactly once."""
import json
import os
import sys
import time
from http.client import HTTPConnection

with open(os.environ["SHARED"] + "/accepted") as lines:
    accepted = [int(line) for line in lines]
for _ in range(30):
    payments = HTTPConnection("payments", 8080)
    payments.request("GET", "/charges")
    charges = json.load(payments.getresponse())
    wrong = [order for order in accepted if charges.count(order) != 1]
    if not wrong:
        sys.exit(0)
    time.sleep(1)
sys.exit(f"order {wrong[0]} was accepted, and charged {charges.count(wrong[0])} times")
