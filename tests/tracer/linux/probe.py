"""What every probe uses: the registry, raw system calls and ways to wait.

A probe is a generator. What it yields is its line, which must be the same natively and under the tracer.
It runs in a process and an empty folder of its own, so it does not clean up."""
import collections
import ctypes
import errno
import math
import os
import signal
import struct
import threading
import time

TRACED = "NODE" in os.environ
LIBC = ctypes.CDLL(None, use_errno=True)
LIBC.syscall.restype = ctypes.c_long
AT_FDCWD = -100
MOMENT = 0.02  # Usually enough for another thread to block. No native result depends on that.

Probe = collections.namedtuple("Probe", "function two_nodes chaos expected", defaults=(False, None, None))
PROBES = {}
KEPT = []  # Sockets and memory that are in use, although no variable refers to them.


class Skip(Exception):
    """The host lacks something that the probe needs."""


def probe(function, **properties):
    PROBES[f"{function.__module__}.{function.__name__}"] = Probe(function, **properties)
    return function


def network_probe(function):
    """Registers a probe that also runs with its far sockets on a second node."""
    return probe(function, two_nodes=True)


def variants(register, **cases):
    """Registers one probe for each keyword, which passes the keyword's value to the function."""
    def decorate(function):
        for name, value in cases.items():
            def case(value=value):
                return function(value)
            case.__module__, case.__name__ = function.__module__, f"{function.__name__}.{name}"
            register(case)
    return decorate


def host_needs(condition, what):
    """Skips a probe natively. The tracer has no such excuse."""
    if not condition and not TRACED:
        raise Skip(what)


def error_name(number):
    return errno.errorcode.get(number, number)


def attempt(function, *arguments, **keywords):
    """Returns the function's result, or the name of its error."""
    try:
        return function(*arguments, **keywords)
    except OSError as error:
        return error_name(error.errno)


def as_word(argument):
    if hasattr(argument, "fileno"):
        argument = argument.fileno()
    return ctypes.c_long(argument) if isinstance(argument, int) else argument


def libc(name, *arguments):
    """Calls the C library. Unlike Python's wrappers, this neither checks arguments nor retries."""
    result = getattr(LIBC, name)(*map(as_word, arguments))
    return error_name(ctypes.get_errno()) if result == -1 else result


def buffer(contents=256):
    return ctypes.create_string_buffer(contents)


def longs(*values):
    return (ctypes.c_long * len(values))(*values)


def timespec(seconds):
    return divmod(round(seconds * 10**9), 10**9)


def timeval(seconds):
    return struct.pack("ll", *divmod(round(seconds * 10**6), 10**6))


def signal_set(*numbers):
    return longs(sum(1 << number - 1 for number in numbers), *[0] * 15)


def in_thread(function, *arguments):
    """Starts a thread that receives no signals."""
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    return thread


def soon(function, *arguments):
    return in_thread(lambda: (time.sleep(MOMENT), function(*arguments)))


def in_child(function):
    child = os.fork()
    if child == 0:
        try:
            function()
            os._exit(0)
        finally:
            os._exit(1)
    return child


def deadline_in(seconds):
    """Only simulated time has deadlines, because the host may be arbitrarily slow."""
    return time.monotonic() + seconds if TRACED else math.inf


def until(condition):
    """Waits for a condition, and returns whether it came true."""
    deadline = deadline_in(10)
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.002)
    return True


def lasts(seconds, function, *arguments):
    """Returns a call's result, and whether it took at least that long, less a tick of the kernel."""
    start = time.monotonic()
    return function(*arguments), time.monotonic() - start >= seconds - 0.011


def caught(number):
    """Installs a handler, and returns the list to which it appends."""
    calls = []
    signal.signal(number, lambda *_: calls.append(number))
    return calls
