"""The servers of as_on_linux_test.cpp. Each runs the function that its argument names, and then sleeps."""
import mmap
import os
import sys
import time


def many_files():
    if not os.path.exists("f0"):
        for i in range(1500):
            open(f"f{i}", "w").close()
            os.mkdir(f"d{i}")
        os.sync()
        for i in range(1500):
            open(f"f{i}", "w").write("x")
            os.mkdir(f"d{i}/e")
    size = sum(os.stat(f"f{i}").st_size for i in range(1500))
    print("links", os.stat("f1499").st_nlink, "bytes", size)
    os.close(1)


def sync_while_others_yield():
    for _ in range(3):
        if os.fork() == 0:
            while not os.access("done", os.F_OK):
                os.sched_yield()
            os._exit(0)
    os.fsync(os.open("log", os.O_CREAT))
    open("done", "w").close()
    print("synced")


def short_sleeps():
    began = time.monotonic()
    for _ in range(2000):
        time.sleep(90e-6)
    print("took", round(time.monotonic() - began, 2))


def touch_pages():
    for _ in range(50_000):
        mmap.mmap(-1, 4096, mmap.MAP_PRIVATE)[0] = 1


globals()[sys.argv[1]]()
time.sleep(99)
