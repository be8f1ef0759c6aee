"""Runs probes of system calls and prints those whose results are not Linux's.

The probes also run without Seedbed, which checks the expected results themselves."""
import errno
import sys

PROBES = []


def gives(expected):
    return lambda function: PROBES.append((function, expected))


def main():
    chosen = [probe for probe in PROBES if probe[0].__name__ in sys.argv[1:] or not sys.argv[1:]]
    for function, expected in chosen:
        print(function.__name__, file=sys.stderr, flush=True)
        try:
            result = function()
        except OSError as failed:
            result = errno.errorcode.get(failed.errno, "timeout")
        if result != expected:
            print(f"{function.__name__}: expected {expected!r}, got {result!r}", flush=True)
    print(len(chosen), "probes ran", flush=True)
