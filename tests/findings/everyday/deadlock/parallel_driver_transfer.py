#!/usr/bin/env python3
import random

from web import call

for _ in range(10):
    call("api", "POST", "/transfers/%d/%d" % tuple(random.sample(range(5), 2)))
