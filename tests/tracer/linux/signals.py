"""Signals, and the blocking calls that they interrupt."""
import fcntl
import os
import select
import signal
import socket
import struct
import threading
import time
from signal import SIG_BLOCK, SIGALRM, SIGUSR1

from network import near, pair
from probe import (MOMENT, attempt, buffer, caught, in_child, in_thread, lasts, libc, longs, probe,
                   signal_set, soon, timeval, until, variants)
from tcp import PATTERN, stalled

# Each of these functions returns a call that blocks, and a function that lets it finish. The latter is None
# if the call fails with EINTR even under SA_RESTART.


def read_pipe():
    reader, writer = os.pipe()
    return ("read", reader, buffer(), 9), lambda: os.write(writer, b"x")


def read_tcp():
    client, server = pair()
    return ("recv", client, buffer(), 9, 0), lambda: server.send(b"x")


def read_udp():
    end = near.udp()
    return ("read", end, buffer(), 9), lambda: end.sendto(b"x", end.getsockname())


def read_unix():
    first, second = socket.socketpair()
    return ("recv", first, buffer(), 9, 0), lambda: second.send(b"x")


def read_with_timeout():
    client, _ = pair()
    client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, timeval(10))
    return ("recv", client, buffer(), 9, 0), None


def write_tcp():
    client, server, sent = stalled()
    client.setblocking(True)
    return ("write", client, b"x", 1), lambda: server.recv(sent, socket.MSG_WAITALL)


def accept():
    listener = near.listener()
    return ("accept", listener, 0, 0), lambda: near.connection(listener.getsockname())


def lock():
    first, second = open("lock", "w"), open("lock", "w")
    fcntl.flock(first, fcntl.LOCK_EX)
    return ("flock", second, fcntl.LOCK_EX), first.close


def wait_for_a_child():
    child = in_child(lambda: time.sleep(20))
    return ("waitpid", child, 0, 0), lambda: os.kill(child, signal.SIGKILL)


def semaphore():
    state = buffer(32)
    libc("sem_init", state, 0, 0)
    return ("sem_wait", state), lambda: libc("sem_post", state)


def read_timer():
    timer = libc("timerfd_create", time.CLOCK_MONOTONIC, 0)
    return ("read", timer, buffer(), 8), lambda: libc("timerfd_settime", timer, 0, longs(0, 0, 0, 1), 0)


def never_restarted(*call):
    return lambda: (call, None)


BLOCKING = {function.__name__: function for function in (
    read_pipe, read_tcp, read_udp, read_unix, read_with_timeout, write_tcp, accept, lock, wait_for_a_child,
    semaphore, read_timer)}
BLOCKING.update(
    poll=never_restarted("poll", 0, 0, 10_000), select=never_restarted("select", 0, 0, 0, 0, longs(10, 0)),
    sleep=never_restarted("nanosleep", longs(10, 0), 0), pause=never_restarted("pause"),
    sigtimedwait=never_restarted("sigtimedwait", signal_set(SIGUSR1), 0, longs(10, 0)),
    epoll=lambda: (("epoll_wait", select.epoll(), buffer(), 1, 10_000), None))


def under_signals(*call, restart=False):
    """The signal repeats, so it does not matter how late the call begins."""
    caught(SIGALRM)
    signal.siginterrupt(SIGALRM, not restart)
    signal.setitimer(signal.ITIMER_REAL, 0.004, 0.004)
    result = libc(*call)
    signal.setitimer(signal.ITIMER_REAL, 0)
    return result


@variants(probe, **BLOCKING)
def interrupt(prepare):
    call, finish = prepare()
    yield under_signals(*call)
    if finish:
        soon(finish)
    result = under_signals(*call, restart=True)
    yield result if isinstance(result, str) else "restarted"


@probe
def interrupted_connect_continues():
    listener, client = near.listener(backlog=0), near.socket()
    host, port = listener.getsockname()
    near.connection((host, port))
    address = struct.pack("<H", socket.AF_INET) + struct.pack(">H4s8x", port, socket.inet_aton(host))
    yield under_signals("connect", client, address, 16)
    yield listener.accept(), client.wait("OUT"), client.error(), client.getpeername() == (host, port)


@probe
def interrupted_transfers_are_partial():
    client, server = pair((socket.SOL_SOCKET, socket.SO_RCVBUF, 8192))
    client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 8192)
    server.send(b"ab")
    yield under_signals("recv", client, buffer(), 9, socket.MSG_WAITALL, restart=True)
    for file in client, os.pipe()[1]:
        yield 0 < under_signals("write", file, PATTERN, len(PATTERN), restart=True) < len(PATTERN)


@probe
def interrupted_waits_report_the_time_left():
    left = longs(0, 0)
    yield under_signals("nanosleep", longs(100, 0), left), 80 <= left[0] <= 100
    left = longs(100, 0)
    yield under_signals("select", 0, 0, 0, 0, left), 80 <= left[0] < 100


def masked_wait(name, file, mask):
    if name == "ppoll":
        return libc(name, buffer(struct.pack("ihh", file, select.POLLIN, 0)), 1, longs(10, 0), mask)
    if name == "pselect":
        return libc(name, file + 1, longs(1 << file, *[0] * 15), 0, 0, longs(10, 0), mask)
    if name == "epoll_pwait":
        epoll = select.epoll()
        epoll.register(file, select.EPOLLIN)
        return libc(name, epoll, buffer(), 1, 10_000, mask)
    return libc("sigsuspend", mask)


MASKED = {name: name for name in ("ppoll", "pselect", "epoll_pwait")}


@variants(probe, sigsuspend="sigsuspend", **MASKED)
def temporary_mask_admits(name):
    calls, end = caught(SIGUSR1), near.udp()
    signal.pthread_sigmask(SIG_BLOCK, [SIGUSR1])
    for send in os.kill, lambda *arguments: soon(os.kill, *arguments):
        send(os.getpid(), SIGUSR1)
        yield masked_wait(name, end.fileno(), signal_set()), len(calls), signal.pthread_sigmask(SIG_BLOCK, [])


@variants(probe, **MASKED)
def temporary_mask_defers(name):
    calls, end = caught(SIGUSR1), near.udp()
    signal.pthread_sigmask(SIG_BLOCK, [SIGUSR1])
    soon(lambda: (os.kill(os.getpid(), SIGUSR1), time.sleep(MOMENT), end.sendto(b"x", end.getsockname())))
    yield masked_wait(name, end.fileno(), signal_set(SIGUSR1)), len(calls), signal.sigpending()
    yield masked_wait(name, end.fileno(), signal_set()), len(calls)  # A ready descriptor comes first.


@probe
def ignored_signals_do_not_interrupt():
    signal.signal(SIGUSR1, signal.SIG_IGN)
    soon(lambda: (os.kill(os.getpid(), SIGUSR1), os.kill(os.getpid(), signal.SIGWINCH)))
    yield lasts(0.06, libc, "poll", 0, 0, 60)


@probe
def waiting_for_a_signal():
    signal.pthread_sigmask(SIG_BLOCK, [SIGUSR1])
    yield lasts(MOMENT, signal.sigtimedwait, [SIGUSR1], MOMENT)
    yield os.kill(os.getpid(), SIGUSR1), signal.sigwait([SIGUSR1])
    child = in_child(lambda: (time.sleep(MOMENT), os.kill(os.getppid(), SIGUSR1)))
    taken = signal.sigwaitinfo([SIGUSR1])
    yield taken.si_pid == child, taken.si_uid == os.getuid(), taken.si_code


@probe
def only_real_time_signals_queue():
    for number in SIGUSR1, signal.SIGRTMIN:
        signal.pthread_sigmask(SIG_BLOCK, [number])
        for _ in range(3):
            os.kill(os.getpid(), number)
        yield len(list(iter(lambda: signal.sigtimedwait([number], 0), None)))


@probe
def signal_descriptor():
    signal.pthread_sigmask(SIG_BLOCK, [SIGUSR1])
    file = libc("signalfd", -1, signal_set(SIGUSR1), 0)
    soon(os.kill, os.getpid(), SIGUSR1)
    yield select.select([file], [], [], 10)[0] == [file]
    number, _, code, sender = struct.unpack_from("IiiI", os.read(file, 128))
    yield number, code, sender == os.getpid()


@probe
def signal_to_one_thread():
    taken = []
    thread = in_thread(lambda: taken.append(signal.sigwait([SIGUSR1])))
    yield signal.pthread_kill(thread.ident, SIGUSR1), thread.join(), taken
    yield libc("tgkill", os.getpid(), threading.get_native_id(), 0)


@probe
def exit_of_a_child_is_signalled():
    calls = caught(signal.SIGCHLD)
    signal.pthread_sigmask(SIG_BLOCK, [signal.SIGCHLD])
    in_child(lambda: time.sleep(MOMENT))
    yield libc("sigsuspend", signal_set()), until(lambda: calls), os.wait()[1]
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    in_child(lambda: time.sleep(MOMENT))
    yield attempt(os.wait)


@variants(probe, terminate=signal.SIGTERM, kill=signal.SIGKILL)
def signal_to_a_group(number):
    child = in_child(lambda: time.sleep(20))
    yield os.setpgid(child, child), os.killpg(child, number), os.waitpid(child, 0)[1]


@probe
def a_signal_that_the_sender_takes_leaves_other_threads_waiting():
    calls, lock = caught(SIGUSR1), threading.Lock()
    lock.acquire()
    waiter = threading.Thread(target=lock.acquire)
    waiter.start()
    time.sleep(MOMENT)
    os.kill(os.getpid(), SIGUSR1)
    time.sleep(MOMENT)
    yield until(lambda: calls), waiter.is_alive()
    lock.release()
    waiter.join()


@probe
def signal_to_a_zombie():
    child = in_child(lambda: os.setpgid(0, 0))
    os.waitid(os.P_PID, child, os.WEXITED | os.WNOWAIT)
    yield attempt(os.kill, child, 0), attempt(os.killpg, child, signal.SIGKILL)
    yield os.wait()[1], attempt(os.kill, child, 0)


@probe
def a_broken_connection_kills_by_default():
    client, _ = pair()
    client.shutdown(socket.SHUT_WR)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    yield os.waitpid(in_child(lambda: os.write(client.fileno(), b"x")), 0)[1]
