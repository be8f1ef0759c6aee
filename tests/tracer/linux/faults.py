"""Probes that need a fault. A test cannot inject one into the host, so these run only under the tracer, and
state the result that the manual page in their description specifies. Each fault strikes after one second."""
import os
import socket
import time
from socket import IPPROTO_TCP, SOL_SOCKET

from clocks import ABSOLUTE, deadline, expirations
from files import KEEP_SIZE, created
from network import pair
from probe import attempt, buffer, libc, longs, probe, variants

CANCEL_ON_SET = 2


def under(fault, *expected):
    chaos = [{"at": "1s", **fault}]
    return lambda function: probe(function, chaos=chaos, expected=expected, two_nodes="crash" in fault)


def seconds_taken(function, *arguments):
    start = time.monotonic()
    return attempt(function, *arguments), round(time.monotonic() - start)


def sleep_until(end):
    return libc("clock_nanosleep", time.CLOCK_REALTIME, ABSOLUTE, longs(*end), 0) == 0


def semaphore_until(end):
    state = buffer(32)
    libc("sem_init", state, 0, 0)
    return libc("sem_timedwait", state, longs(*end)) == "ETIMEDOUT"


def timer_until(end, flags=ABSOLUTE):
    timer = libc("timerfd_create", time.CLOCK_REALTIME, 0)
    libc("timerfd_settime", timer, flags, longs(0, 0, *end), 0)
    return expirations(timer) == 1


def wall_clock_wait(wait):
    """clock_nanosleep(2), futex(2), timerfd_create(2): an absolute deadline follows the clock."""
    yield seconds_taken(wait, deadline(time.CLOCK_REALTIME, 5))


BACK, FORWARD = {"clock_jump": "n1", "by": "-2s"}, {"clock_jump": "n1", "by": "2s"}
variants(under(BACK, (True, 7)), sleep_back=sleep_until, futex_back=semaphore_until)(wall_clock_wait)
variants(under(FORWARD, (True, 3)), futex_forward=semaphore_until, timer_forward=timer_until)(wall_clock_wait)


@under(BACK, (0, 5), ("ECANCELED", 0))
def other_waits_in_a_clock_jump():
    """A relative sleep ignores the jump, and TFD_TIMER_CANCEL_ON_SET reports it."""
    timer = libc("timerfd_create", time.CLOCK_REALTIME, 0)
    end = deadline(time.CLOCK_REALTIME, 9)
    libc("timerfd_settime", timer, ABSOLUTE | CANCEL_ON_SET, longs(0, 0, *end), 0)
    yield seconds_taken(libc, "clock_nanosleep", time.CLOCK_REALTIME, 0, longs(5, 0), 0)
    yield seconds_taken(expirations, timer)


@under({"crash": "n2", "for": "90s"}, ("ETIMEDOUT", 9), b"")
def keepalive_notices_a_dead_peer():
    """tcp(7): the connection ends after the idle time and all unanswered probes."""
    client, _ = pair()
    for option, value in (socket.TCP_KEEPIDLE, 3), (socket.TCP_KEEPINTVL, 2), (socket.TCP_KEEPCNT, 3):
        client.setsockopt(IPPROTO_TCP, option, value)
    client.setsockopt(SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    yield seconds_taken(client.recv, 1)
    yield client.take()


@under({"crash": "n2", "for": "90s"}, "ETIMEDOUT", True)
def user_timeout_notices_a_dead_peer():
    """tcp(7): the connection ends when data has been unacknowledged for that long."""
    client, _ = pair()
    client.setsockopt(IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 4000)
    time.sleep(2)
    client.send(b"x")
    result, seconds = seconds_taken(client.recv, 1)
    yield from (result, 4 <= seconds <= 5)


@under({"disk_full": "n1", "for": "90s"}, 4096, 4096, "ENOSPC", "ENOSPC", True)
def full_disk():
    """fallocate(2), write(2), mkdir(2): only space that is already allocated can be written."""
    reserved, sparse = created("reserved", b""), created("sparse", bytes(4096))
    libc("fallocate", reserved, KEEP_SIZE, 0, 8192)
    os.ftruncate(sparse, 1 << 20)
    time.sleep(2)
    yield from (attempt(os.write, reserved, bytes(4096)), attempt(os.write, sparse, bytes(4096)))
    yield from (attempt(os.pwrite, sparse, bytes(4096), 1 << 19), attempt(os.mkdir, "folder"))
    written = attempt(os.write, reserved, bytes(1 << 16))
    yield isinstance(written, int) and 0 < written < 1 << 16
