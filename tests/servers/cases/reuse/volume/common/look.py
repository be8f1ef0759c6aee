"""Looks for a file many times, before and after another service removes it."""
import os
import time

for step in "before", "after":
    print(step, {os.path.exists("/common/file") for _ in range(50)}, flush=True)
    time.sleep(2)
time.sleep(99)
