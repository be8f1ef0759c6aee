"""Changes a mapping of the file f with the function that the argument names."""
import mmap
import sys

PAGE = 4096
X, Y = b"xy"
file = open("f", "r+b")
mapping = mmap.mmap(file.fileno(), 0)


def report_before_the_flush():
    mapping[0] = X
    print("stored")
    mapping.flush()


def report_between_flushes():
    mapping[0] = X
    mapping.flush()
    print("stored")
    mapping.flush()


def store_in_two_pages():
    mapping[0] = X
    mapping[PAGE] = Y
    mapping.flush()
    print()


def skip_an_equal_byte():
    if mapping[PAGE] != Y:
        mapping[PAGE] = Y
    mapping[0] = X
    mapping.flush()
    print()


def retry_the_stores():
    try:
        store_in_two_pages()
    except OSError:
        store_in_two_pages()


def retry_only_the_flush():
    try:
        store_in_two_pages()
    except OSError:
        mapping.flush()


globals()[sys.argv[1]]()
