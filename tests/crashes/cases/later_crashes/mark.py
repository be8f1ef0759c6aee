"""Stores an x in a mapping of the file f. Before that, a second run stores the argument for a moment."""
import mmap
import sys

file = open("f", "r+b")
mapping = mmap.mmap(file.fileno(), 0)
if mapping[9]:
    mapping[5] = ord(sys.argv[1])
    mapping[5] = 0
mapping[9] = ord("x")
mapping.flush()
print()
