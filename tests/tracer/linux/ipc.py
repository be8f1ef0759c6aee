"""System V semaphores and message queues. Natively they are the host's, so each probe removes its own."""
import contextlib
import ctypes
import os
import signal
import struct
import time

from probe import (buffer, caught, host_needs, in_child, in_thread, lasts, libc, longs, probe, soon, timespec,
                   until, variants)

CREATE, EXCLUSIVE, NOWAIT, UNDO, NOERROR, EXCEPT = 0o1000, 0o2000, 0o4000, 0o10000, 0o10000, 0o20000
REMOVE, SET, STAT, GETPID, GETVAL, GETALL, GETNCNT, GETZCNT, SETVAL, SETALL = 0, 1, 2, *range(11, 18)
SEMOP = 65


def operations(*steps):
    return b"".join(struct.pack("Hhh", *(*step, 0)[:3]) for step in steps), len(steps)


class Semaphores(contextlib.AbstractContextManager):
    def __init__(self, count=2, key=0):
        self.id, self.count = libc("semget", key, count, CREATE | EXCLUSIVE | 0o600), count
        host_needs(isinstance(self.id, int), "System V semaphores")

    def __exit__(self, *_):
        self.control(REMOVE)

    def control(self, command, index=0, argument=0):
        return libc("semctl", self.id, index, command, argument)

    def operate(self, *steps, timeout=10):
        return libc("semtimedop", self.id, *operations(*steps), longs(*timespec(timeout)))

    def values(self):
        out = (ctypes.c_ushort * self.count)()
        return self.control(GETALL, 0, out) or list(out)


class Queue(contextlib.AbstractContextManager):
    def __init__(self):
        self.id = libc("msgget", 0, 0o600)
        host_needs(isinstance(self.id, int), "System V message queues")

    def __exit__(self, *_):
        libc("msgctl", self.id, REMOVE, 0)

    def send(self, kind, text, flags=0):
        return libc("msgsnd", self.id, struct.pack("l", kind) + text, len(text), flags)

    def receive(self, kind=0, flags=0, room=99):
        out = buffer(8 + room)
        size = libc("msgrcv", self.id, out, room, kind, flags)
        return size if isinstance(size, str) else struct.unpack_from(f"l{size}s", out)

    def limit(self, size):
        status = buffer()
        libc("msgctl", self.id, STAT, status)
        struct.pack_into("L", status, 88, size)
        return libc("msgctl", self.id, SET, status)


@probe
def semaphore_keys():
    key = 0x5eed0000 + os.getpid()
    yield libc("semget", key, 1, 0), libc("semget", 0, 0, 0o600), libc("semget", 0, -1, 0o600)
    with Semaphores(2, key) as both:
        yield [libc("semget", key, *given) == both.id for given in ((0, 0), (2, CREATE | 0o600))]
        yield libc("semget", key, 3, 0), libc("semget", key, 2, CREATE | EXCLUSIVE)
    yield libc("semget", key, 1, 0), both.values(), both.operate((0, 1))


@probe
def semaphore_operations_are_atomic():
    with Semaphores() as both:
        yield both.values(), both.operate((0, 3), (1, 1), (0, -1)), both.values()
        yield both.operate((0, -1), (1, -2, NOWAIT)), both.operate((0, 1), (1, 0, NOWAIT)), both.values()
        yield both.operate((1, 1), (0, 32767)), both.operate((2, 1)), both.values()
        yield lasts(0.03, lambda: both.operate((0, -1, NOWAIT), (1, -2), timeout=0.03)), both.values()
        yield both.operate((1, 0), timeout=0), libc("syscall", SEMOP, both.id, *operations((1, -1), (1, 0)))
        yield both.operate(), libc("semop", both.id, 8, 1), libc("semop", both.id, 8, 1 << 20)
        yield libc("semtimedop", both.id, *operations((0, 1)), longs(0, -1))


@probe
def semaphore_control():
    with Semaphores() as both:
        def described():
            mode, operated, changed, count = struct.unpack_from("20xH26xq8xq8xL", status)
            return oct(mode), operated != 0, abs(changed - time.time()) < 20, count

        status = buffer()
        yield both.control(STAT, 0, status), described(), both.control(GETPID)
        yield both.control(SETVAL, 1, 7), both.control(GETVAL, 1), both.control(GETPID, 1) == os.getpid()
        yield both.control(SETALL, 0, struct.pack("HH", 4, 5)), both.values()
        yield both.control(SETALL, 0, struct.pack("HH", 1, 40000)), both.control(SETVAL, 0, -1), both.values()
        yield both.control(GETVAL, 2), both.control(SETVAL, -1), both.control(99), both.control(GETALL, 0, 8)
        yield both.operate((0, 1)), both.control(STAT, 0, status), described()
        host_needs(os.getuid() != 0, "a user other than root")
        struct.pack_into("H", status, 20, 0o400)
        yield both.control(SET, 0, status), both.operate((0, 1)), both.control(SETVAL), both.values()


@probe
def semaphore_waiters_are_served_by_the_waker():
    def wait(name, step):
        results[name] = both.operate(step)

    with Semaphores() as both:
        results, threads = {}, []
        for name, step in ("first", (0, -1)), ("second", (0, -1)), ("large", (0, -5)):
            threads.append(in_thread(wait, name, step))
            until(lambda: both.control(GETNCNT) == len(threads))
        yield both.operate((0, 1)), both.operate((0, -1, NOWAIT)), threads[0].join(), dict(results)
        yield both.control(SETVAL, 0, 2), threads[1].join(), both.values(), both.control(GETNCNT)
        zero = in_thread(wait, "zero", (0, 0))
        yield until(lambda: both.control(GETZCNT) == 1), both.control(GETZCNT, 1)
        yield both.operate((0, -1)), both.operate((0, 1)), zero.join()
    yield threads[2].join(), sorted(results.items())


@variants(probe, exit=lambda: None, kill=lambda: os.kill(os.getpid(), signal.SIGKILL),
          exec=lambda: os.execv("/bin/true", ["true"]))
def semaphore_undo(leave):
    def hold():
        both.operate((0, -1, UNDO), (1, 2, UNDO))
        os.waitpid(in_child(lambda: None), 0)
        in_thread(both.operate, (1, 1, UNDO)).join()
        until(lambda: both.control(GETNCNT) == 1)
        leave()

    with Semaphores() as both:
        both.control(SETVAL, 0, 1)
        child = in_child(hold)
        yield until(lambda: both.values() == [0, 3]), both.operate((1, -1))
        yield both.operate((0, -1)), both.values(), both.control(GETPID, 1) == child
        os.waitpid(in_child(lambda: (both.operate((0, 1, UNDO)), both.control(SETVAL, 0, 5), leave())), 0)
        yield until(lambda: both.values() == [5, 0])


@probe
def a_waiter_that_left_takes_nothing():
    with Semaphores() as both, Queue() as queue:
        caught(signal.SIGALRM)
        signal.siginterrupt(signal.SIGALRM, False)
        signal.setitimer(signal.ITIMER_REAL, 0.02, 0.02)
        yield both.operate((0, -1)), queue.receive(), both.control(GETNCNT)
        signal.setitimer(signal.ITIMER_REAL, 0)
        child = in_child(lambda: both.operate((0, -1)))
        until(lambda: both.control(GETNCNT) == 1)
        os.kill(child, signal.SIGKILL)
        yield os.waitpid(child, 0)[1], both.operate((0, 1)), both.values()
        yield queue.send(1, b"a"), queue.receive()


@probe
def messages_are_selected_by_type():
    with Queue() as queue:
        yield [queue.send(kind, b"%d" % index) for index, kind in enumerate((5, 3, 4, 3, 2, 5, 9))]
        yield queue.receive(3), queue.receive(5, EXCEPT), queue.receive(-4), queue.receive(-2, NOWAIT)
        yield queue.receive(), queue.receive(7, NOWAIT), queue.receive(room=0), queue.receive(0, NOERROR, 0)
        yield queue.send(0, b""), queue.send(1, bytes(1 << 20)), libc("msgsnd", queue.id, 8, 1, 0)
        status = buffer()
        yield libc("msgctl", queue.id, STAT, status), struct.unpack_from("72xLL", status)
        yield struct.unpack_from("96xii", status) == (os.getpid(),) * 2, libc("msgctl", queue.id, 99, status)
    yield queue.send(1, b""), queue.receive()


@probe
def message_queues_block():
    with Queue() as queue:
        in_child(lambda: (time.sleep(0.02), queue.send(2, b"other"), queue.send(1, b"mine")))
        yield queue.receive(1), queue.limit(6), queue.send(1, b"ab", NOWAIT)
        soon(queue.receive)
        yield queue.send(1, b"ab"), queue.receive()
        soon(queue.__exit__)
        yield queue.receive() in ("EIDRM", "EINVAL")
