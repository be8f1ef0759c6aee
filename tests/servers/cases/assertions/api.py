"""Calls the function that its argument names, and keeps the result open until the run kills it."""
import os
import sys
import time

RECORD = open("/project/false.json").read()
PATH = os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"]
NATIVE_LIBRARY = "/usr/lib/libvoidstar.so"


def writes_and_closes():
    with open(PATH, "w") as file:
        file.write(RECORD)


def buffers_text():
    file = open(PATH, "w")
    file.write(RECORD)
    return file


def buffers_bytes():
    file = open(PATH, "wb")
    file.write(RECORD.encode())
    return file


def buffers_in_libc():
    import ctypes
    libc = ctypes.CDLL(None)
    libc.fopen.restype = ctypes.c_void_p
    libc.fputs(RECORD.encode(), ctypes.c_void_p(libc.fopen(PATH.encode(), b"w")))


def opens_at_first_start():
    if not os.path.exists("ran"):
        os.mkdir("ran")
        return open(PATH, "wb")


def opens_briefly():
    with open(PATH, "wb"):
        time.sleep(0.1)


def reports_natively():
    import ctypes
    library = ctypes.CDLL(NATIVE_LIBRARY)
    library.fuzz_json_data(RECORD.encode(), ctypes.c_size_t(len(RECORD) - 1))
    library.fuzz_flush()


def draws_natively():
    import ctypes
    library = ctypes.CDLL(NATIVE_LIBRARY)
    print("drew", library.fuzz_get_random(), library.init_coverage_module(1, b""))


def imports_dead_code():
    import dead
    return dead


def watches_the_clock():
    import select
    for sleep in time.sleep, lambda seconds: select.select([], [], [], seconds):
        delays = set()
        for _ in range(20):
            began = time.monotonic_ns()
            sleep(0.01)
            delays.add(time.monotonic_ns() - began - 10_000_000)
        print("late", len(delays) > 10, 50_000 <= min(delays), max(delays) < 110_000)
    reads, until = 0, time.monotonic() + 0.02
    while time.monotonic() < until:
        reads += 1
    print("few", reads < 31_000)


result = globals()[sys.argv[1]]()
time.sleep(999)
