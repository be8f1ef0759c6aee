"""Prints where Python has found it."""
import time

print(__file__, flush=True)
time.sleep(99)
