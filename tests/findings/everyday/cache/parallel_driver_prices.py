#!/usr/bin/env python3
import random

from web import call

for _ in range(10):
    key = random.randrange(5)
    status, written = call("api", "PUT", f"/prices/{key}")
    if status != 200:
        continue
    status, read = call("api", "GET", f"/prices/{key}")
    if status == 200 and int(read) < int(written):
        raise SystemExit(f"price {key}: wrote {written}, then read {read}")
