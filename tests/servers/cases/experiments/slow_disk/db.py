"""Prints how many seconds 40 syncs take, before and after it becomes healthy."""
import os
import time

file = open("file", "wb", 0)
for step in "recovered", "worked":
    start = time.monotonic()
    for _ in range(40):
        file.write(b"x")
        os.fsync(file)
    print(step, "in", round(time.monotonic() - start), flush=True)
    open("/tmp/ready", "w").close()
    time.sleep(2)
time.sleep(999)
