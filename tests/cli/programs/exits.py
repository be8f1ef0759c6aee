#!/usr/bin/env python3
"""A node that logs its arguments and exits at its first message."""
import sys

sys.stdin.readline()
print(sys.argv[1:], file=sys.stderr)
sys.exit("n1 gave up")
