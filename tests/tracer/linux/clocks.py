"""Clocks and timers. A loaded host may be late by any amount, so the probes mostly check lower bounds."""
import ctypes
import os
import resource
import signal
import struct
import time
from time import CLOCK_BOOTTIME, CLOCK_MONOTONIC, CLOCK_REALTIME

from network import events
from probe import (MOMENT, attempt, buffer, caught, deadline_in, in_child, lasts, libc, longs, probe, soon,
                   timespec, until, variants)

CLOCKS = dict(realtime=CLOCK_REALTIME, monotonic=CLOCK_MONOTONIC, boottime=CLOCK_BOOTTIME)
ABSOLUTE, REALTIME_COARSE, SYS_TIME = 1, 5, 201


def setting(first, interval=0):
    return longs(*timespec(interval), *timespec(first))


def deadline(clock, seconds):
    return divmod(time.clock_gettime_ns(clock) + round(seconds * 10**9), 10**9)


def expirations(timer):
    return struct.unpack("Q", os.read(timer, 8))[0]


@probe
def all_clocks_exist():
    for call in "clock_gettime", "clock_getres":
        yield [libc(call, clock, buffer()) for clock in range(8)]
    yield [time.clock_getres(clock) for clock in CLOCKS.values()]


@probe
def wall_clocks_agree():
    before, value = time.time(), longs(0, 0)
    libc("gettimeofday", value, 0)
    readings = [value[0] + value[1] / 1e6, time.clock_gettime(REALTIME_COARSE), libc("syscall", SYS_TIME, 0)]
    yield [before - 1.1 <= reading <= time.time() for reading in readings]


@variants(probe, **CLOCKS)
def sleep(clock):
    yield lasts(MOMENT, libc, "clock_nanosleep", clock, 0, longs(*timespec(MOMENT)), 0)
    end = deadline(clock, MOMENT)
    yield libc("clock_nanosleep", clock, ABSOLUTE, longs(*end), 0), deadline(clock, 0) >= end
    yield libc("clock_nanosleep", clock, ABSOLUTE, longs(0, 0), 0)


@variants(probe, realtime=CLOCK_REALTIME, monotonic=CLOCK_MONOTONIC)
def semaphore_timeout(clock):
    state, end = buffer(32), deadline(clock, MOMENT)
    libc("sem_init", state, 0, 0)
    yield libc("sem_clockwait", state, clock, longs(*end)), deadline(clock, 0) >= end


@variants(probe, **CLOCKS)
def timer_descriptor(clock):
    timer, old = libc("timerfd_create", clock, 0), setting(0)
    yield events(timer), libc("timerfd_settime", timer, 0, setting(100, 7), 0)
    yield libc("read", timer, buffer(), 7)
    end = deadline(clock, MOMENT)
    yield libc("timerfd_settime", timer, ABSOLUTE, longs(0, 0, *end), old), old[0], 80 <= old[2] <= 100
    yield expirations(timer), deadline(clock, 0) >= end, libc("timerfd_gettime", timer, old), list(old)
    os.set_blocking(timer, False)
    yield attempt(expirations, timer), libc("write", timer, buffer(), 8)


@probe
def timer_descriptor_counts_missed_expirations():
    timer = libc("timerfd_create", CLOCK_MONOTONIC, 0)
    libc("timerfd_settime", timer, 0, setting(0.005, 0.005), 0)
    time.sleep(0.052)
    yield expirations(timer) >= 10, events(timer, 1, 10_000)
    yield libc("timerfd_settime", timer, 0, setting(0), 0), events(timer)


@probe
def timer_descriptor_is_shared():
    timer = libc("timerfd_create", CLOCK_MONOTONIC, 0)
    copy = os.dup(timer)
    os.close(timer)
    os.waitpid(in_child(lambda: libc("timerfd_settime", copy, 0, setting(MOMENT), 0)), 0)
    yield expirations(copy)


@probe
def interval_timer():
    calls = caught(signal.SIGALRM)
    signal.setitimer(signal.ITIMER_REAL, 0.01, 0.01)
    yield lasts(0.02, until, lambda: len(calls) >= 4), signal.setitimer(signal.ITIMER_REAL, 0)[1]
    yield signal.getitimer(signal.ITIMER_REAL), signal.alarm(100), 80 <= signal.getitimer(0)[0] <= 100
    yield os.waitpid(in_child(lambda: os._exit(signal.alarm(0))), 0)[1], 80 <= signal.alarm(0) <= 100


@variants(probe, **CLOCKS)
def posix_timer(clock):
    timer, left, information = ctypes.c_long(), setting(0), buffer(128)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    yield libc("timer_create", clock, struct.pack("lii48x", 77, signal.SIGUSR1, 0), ctypes.byref(timer))
    yield libc("timer_settime", timer, 0, setting(0.005, 0.005), 0), time.sleep(0.052)
    yield libc("sigwaitinfo", longs(1 << signal.SIGUSR1 - 1, *[0] * 15), information)
    code, overruns, value = struct.unpack_from("8xi8xil", information)
    yield code, value, overruns >= 9, libc("timer_getoverrun", timer) >= 9
    yield libc("timer_gettime", timer, left), left[1]
    yield libc("timer_delete", timer), libc("timer_delete", timer)


CPU_CLOCKS = dict(process=time.process_time, thread=time.thread_time, times=lambda: sum(os.times()[:2]),
                  usage=lambda: sum(resource.getrusage(resource.RUSAGE_SELF)[:2]))


@variants(probe, **CPU_CLOCKS)
def sleeping_takes_no_cpu_time(read):
    before = read()
    time.sleep(0.1)
    yield 0 <= read() - before < 0.05


@variants(probe, process=time.process_time, thread=time.thread_time)
def spinning_takes_cpu_time(read):
    start = read()
    yield any(read() > start + 0.001 for _ in range(300_000))


@probe
def a_timer_fires_while_another_thread_spins():
    flag, end = [], deadline_in(1)
    soon(flag.append, True)
    while not flag and time.monotonic() < end:
        pass
    yield flag


@probe
def an_alarm_interrupts_a_spin():
    calls, end = caught(signal.SIGALRM), deadline_in(1)
    signal.setitimer(signal.ITIMER_REAL, 0.002)
    while not calls and time.monotonic() < end:
        pass
    yield len(calls)
