"""Opens the file "f", and executes a statement of disk_test.cpp, which can call these functions."""
import ctypes
import errno
import mmap
import os
import sys

PAGE = 4096
f = os.open("f", os.O_RDWR | os.O_CREAT)


def attempt(call, *arguments):
    try:
        print(call(*arguments))
    except OSError as error:
        print(errno.errorcode[error.errno])


def fallocate(mode, at, size):
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.fallocate(f, mode, ctypes.c_long(at), ctypes.c_long(size)):
        raise OSError(ctypes.get_errno(), "")


def append_pages(letters):
    for letter in letters:
        os.write(f, bytes([letter]) * PAGE)


def overwrite(pages):
    """Syncs three old pages, and overwrites the first ones without a sync."""
    os.write(f, b"o" * 3 * PAGE)
    os.fsync(f)
    os.pwrite(f, b"n" * pages * PAGE, 0)


def msync_one_page():
    os.write(f, b"o" * 4 * PAGE)
    os.fsync(f)
    memory = mmap.mmap(f, 3 * PAGE, offset=PAGE)
    memory[:] = b"n" * 3 * PAGE
    memory.flush(PAGE, 1)


def msync_one_file():
    other = os.open("other", os.O_RDWR | os.O_CREAT)
    os.write(f, b"old\n")
    os.write(other, b"lost\n")
    memory = mmap.mmap(f, 0)
    memory[:3] = b"new"
    memory.flush()
    memory[:3] = b"bad"


def allocate_some_blocks():
    """The blocks are: data, a hole, zeros that were written, a punched hole, data, and a reserve."""
    os.pwrite(f, b"a", 0)
    os.pwrite(f, bytes(2 * PAGE) + b"b", 2 * PAGE)
    fallocate(3, 3 * PAGE, PAGE)
    fallocate(1, 5 * PAGE, PAGE)
    os.sync()


def write_to_a_full_disk():
    for page in range(4):
        attempt(os.pwrite, f, b"x" * 5000, page * PAGE + 96)
    attempt(os.pwritev, f, [b"x" * 3000] * 3, 0)
    appender = os.open("f", os.O_WRONLY | os.O_APPEND)
    for _ in range(3):
        attempt(os.write, appender, b"x" * 5000)
    attempt(fallocate, 0, 4 * PAGE, 2 * PAGE)
    attempt(fallocate, 1, 0, 2 * PAGE)
    for path in "d", "f", "/tmp/seedbed-d":
        attempt(os.mkdir, path)


exec(sys.argv[1])
