#!/usr/bin/env python3
"""Checks that it starts afresh, and fails at its sixth invocation."""
import os
import random
import sys

assert __name__ == "__main__" and sys.argv == [__file__] and not hasattr(os, "used")
os.used = True
os.mkdir(f"/tmp/{random.random()}")
count = len(os.listdir("/tmp"))
print("call", count)
assert count < 6, "too many"
