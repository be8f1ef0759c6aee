"""Appends a number to a file every 100 ms, without a sync."""
import time

for i in range(1, 10**6):
    time.sleep(0.1)
    with open("count", "a") as file:
        print(i, file=file)
    print("counted", i, "so far", flush=True)
