"""The probes of shortcuts_test.cpp. They repeat their calls until the tracer takes a shortcut."""
import ctypes
import fcntl
import os
import sys
import threading
import time

LIBC = ctypes.CDLL(None, use_errno=True)


def outcome(function):
    try:
        return function()
    except OSError as error:
        return -error.errno


def often(function):
    """Prints the set of the outcomes of many calls."""
    print(*{outcome(function) for _ in range(50)})


def use(path):
    with open(path) as file:
        return os.fstat(file.fileno()), file.read(), os.pread(file.fileno(), 1, 1)


def filled(call, *before):
    out = ctypes.create_string_buffer(256)
    return call(*before, out), out.raw


def every_shortcut():
    for path in "/project/file", "/project/none", "/project", "/usr/lib":
        often(lambda: os.stat(path))
        often(lambda: use(path))
        often(lambda: filled(LIBC.statx, -100, path.encode(), 0, 0xfff))
    for function in os.getpid, threading.get_native_id, os.geteuid:
        often(function)
    often(lambda: os.close(LIBC.dup(0)))
    often(lambda: filled(LIBC.sysinfo))
    events, locked = os.eventfd(0, os.EFD_NONBLOCK), open("/data/lock", "w+")
    often(lambda: (os.eventfd_write(events, 3), os.eventfd_read(events)))
    often(lambda: os.read(events, 8))
    often(lambda: fcntl.lockf(locked, fcntl.LOCK_EX | fcntl.LOCK_NB))
    print(time.monotonic_ns())


def change_a_file():
    def look():
        often(lambda: os.stat("/project/file").st_size)
        often(lambda: open("/project/file").read())

    look()
    open("/project/file", "w").write("other")
    look()
    os.unlink("/project/file")
    look()


def follow_the_link():
    often(lambda: os.path.exists("/data/to/file"))


def create_a_link():
    def look():
        follow_the_link()
        often(lambda: os.stat("/data").st_mtime_ns)

    look()
    os.symlink("/project", "/data/to")
    look()


def create_a_folder():
    def look():
        often(lambda: os.path.exists("/project/new"))

    look()
    os.mkdir("/project/new")
    look()
    os.rmdir("/project/new")
    look()


def wrong_addresses():
    out = ctypes.create_string_buffer(256)
    for path, to in (b"/usr/lib", out), (b"/usr/lib", 8), (b"/usr/lib", None), (8, out):
        often(lambda: LIBC.stat(path, to) and ctypes.get_errno())


def generated_file():
    file = open("/proc/uptime", "rb", 0)
    print(len({(file.seek(0), time.sleep(1), file.read(99)) for _ in range(50)}))


def threads():
    futex, wait, wake = 202, 128, 129
    order, word, timeout = [], (ctypes.c_int * 1)(), (ctypes.c_long * 2)(1, 0)

    def work(name):
        for i in range(300):
            open("/project/file").read()
            order.append(name)
            order.append(str(LIBC.syscall(futex, word, wait if i % 7 == 0 else wake, i % 7, timeout)))

    workers = [threading.Thread(target=work, args=name) for name in "abc"]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    for _ in range(200):
        os.path.exists("/project/none")
    for _ in range(11000):
        os.getpid()
    print("".join(order), time.monotonic_ns())


globals()[sys.argv[1]](*sys.argv[2:])
