"""Spins until the next tick of the clock."""
import os
import time

first = os.times().elapsed
while os.times().elapsed == first:
    pass
print("calibrated", flush=True)
time.sleep(99)
