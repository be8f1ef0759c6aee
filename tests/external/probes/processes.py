"""Pipes, locks, signals, timers and child processes."""
import ctypes
import fcntl
import multiprocessing
import os
import select
import signal
import subprocess
import threading
import time

from probe import gives, main

LIBC = ctypes.CDLL(None)


def fork(function):
    child = os.fork()
    if child == 0:
        function()
        os._exit(0)
    return child


def caught(number):
    calls = []
    signal.signal(number, lambda *_: calls.append(time.monotonic()))
    return calls


@gives(200_000)
def output_of_a_child():
    return len(subprocess.run(["head", "-c", "200000", "/dev/zero"], capture_output=True).stdout)


@gives(True)
def large_write_to_another_thread():
    reader, writer = os.pipe()
    data = os.urandom(200_000)
    threading.Thread(target=lambda: (os.writev(writer, [data[:9], data[9:]]), os.close(writer))).start()
    return open(reader, "rb").read() == data


@gives("EPIPE")
def write_to_a_closed_pipe():
    reader, writer = os.pipe()
    os.close(reader)
    os.write(writer, b"x")


@gives(b"x")
def named_pipe():
    os.mkfifo("fifo")
    both = os.open("fifo", os.O_RDWR)
    threading.Timer(0.02, os.write, [both, b"x"]).start()
    return os.read(both, 1)


@gives(True)
def flock_waits():
    first = open("lock", "w")
    fcntl.flock(first, fcntl.LOCK_EX)
    threading.Timer(0.02, first.close).start()
    fcntl.flock(open("lock", "w"), fcntl.LOCK_EX)
    return first.closed


@gives(0)
def record_lock_waits():
    first = open("record", "w")
    fcntl.lockf(first, fcntl.LOCK_EX)
    child = fork(lambda: fcntl.lockf(open("record", "w"), fcntl.LOCK_EX))
    time.sleep(0.02)
    first.close()
    return os.waitpid(child, 0)[1]


@gives(True)
def futex_between_processes():
    event = multiprocessing.get_context("fork").Event()
    child = fork(lambda: (time.sleep(0.05), event.set()))
    return event.wait() and os.waitpid(child, 0)[0] == child


@gives((True, True, True))
def ids_agree():
    reader, writer = os.pipe()
    child = fork(lambda: os.write(writer, b"%d %d %d" % (os.getpid(), os.getppid(), os.getpgrp())))
    own, parent, group = map(int, os.read(reader, 99).split())
    return own == child == os.waitpid(child, 0)[0], parent == os.getpid(), group == os.getpgrp()


@gives(None)
def wait_for_a_signal_times_out():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    return signal.sigtimedwait([signal.SIGUSR1], 0.01)


@gives(signal.SIGUSR1)
def pending_signal_is_taken():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    os.kill(os.getpid(), signal.SIGUSR1)
    return signal.sigwait([signal.SIGUSR1])


@gives(True)
def later_signal_names_its_sender():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    child = fork(lambda: (time.sleep(0.05), os.kill(os.getppid(), signal.SIGUSR1)))
    return signal.sigwaitinfo([signal.SIGUSR1]).si_pid == os.waitpid(child, 0)[0]


@gives(1)
def exit_of_a_child_ends_a_pause():
    calls = caught(signal.SIGCHLD)
    child = fork(lambda: time.sleep(0.05))
    signal.pause()
    os.waitpid(child, 0)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    return len(calls)


@gives([signal.SIGTERM, signal.SIGKILL])
def signal_to_a_group():
    ends = []
    for number in (signal.SIGTERM, signal.SIGKILL):
        child = fork(lambda: time.sleep(100))
        os.setpgid(child, child)
        time.sleep(0.01)
        os.killpg(child, number)
        ends.append(os.waitpid(child, 0)[1])
    return ends


@gives(True)
def interval_timer():
    calls = caught(signal.SIGALRM)
    signal.setitimer(signal.ITIMER_REAL, 0.05, 0.05)
    select.select([], [], [], 0.175)
    return signal.setitimer(signal.ITIMER_REAL, 0)[1] == 0.05 and len(calls) == 3


@gives(1)
def posix_timer():
    calls, timer = caught(signal.SIGALRM), ctypes.c_void_p()
    LIBC.timer_create(time.CLOCK_MONOTONIC, None, ctypes.byref(timer))
    LIBC.timer_settime(timer, 0, (ctypes.c_long * 4)(0, 0, 0, 10_000_000), None)
    time.sleep(0.1)
    return len(calls)


@gives(8)
def timer_file():
    timer = LIBC.timerfd_create(time.CLOCK_MONOTONIC, 0)
    LIBC.timerfd_settime(timer, 0, (ctypes.c_long * 4)(0, 0, 0, 10_000_000), None)
    return len(os.read(timer, 8))


@gives(7)
def system_v_memory():
    LIBC.shmat.restype = ctypes.POINTER(ctypes.c_int)
    segment = LIBC.shmget(0, 4096, 0o1600)
    child = fork(lambda: LIBC.shmat(segment, None, 0).__setitem__(0, 7))
    os.waitpid(child, 0)
    value = LIBC.shmat(segment, None, 0)[0]
    LIBC.shmctl(segment, 0, None)
    return value


main()
