"""The probes of time_test.cpp."""
import hashlib
import sys
import threading
import time


def read_the_clock():
    end = time.monotonic() + 0.05
    while time.monotonic() < end:
        pass
    print(time.time_ns() % 10**12)


def wait_for_a_timer():
    flag, end = threading.Event(), time.monotonic() + 0.5
    threading.Timer(0.01, flag.set).start()
    while not flag.is_set() and time.monotonic() < end:
        pass
    print(flag.is_set())


def compute():
    threading.Thread(target=time.sleep, args=[1]).start()
    start = time.monotonic()
    hashlib.pbkdf2_hmac("sha256", b"a", b"b", 1_000_000)
    print(time.monotonic() - start < 0.001)


globals()[sys.argv[1]](*sys.argv[2:])
