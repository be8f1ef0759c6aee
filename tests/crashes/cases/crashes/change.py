"""Sets two bytes of the file f to 1. The arguments are `write` or `map`, and the two offsets."""
import mmap
import os
import sys
import time

file = os.open("f", os.O_RDWR)
first, second = map(int, sys.argv[2:])
if sys.argv[1] == "write":
    data = bytearray(256 * 1024)
    data[first] = data[second] = 1
    os.write(file, data)
else:
    mapping = mmap.mmap(file, 0)
    mapping[first] = 1
    time.sleep(60)
    mapping[second] = 1
    mapping.flush()
