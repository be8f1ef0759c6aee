"""Native asynchronous I/O."""
import ctypes
import mmap
import os
import select
import signal
import struct

from files import contents, created
from probe import (KEPT, attempt, buffer, caught, host_needs, in_child, in_thread, lasts, libc, longs, probe,
                   signal_set, soon, timespec, variants)

SETUP, DESTROY, GETEVENTS, SUBMIT, CANCEL, PGETEVENTS = 206, 207, 208, 209, 210, 333
READ, WRITE, FSYNC, FDSYNC, READV, WRITEV = 0, 1, 2, 3, 7, 8
RING_MAGIC = 0xa10a10a1


def request(command, file, memory=None, size=0, offset=0, flags=0, counter=None, tag=0, reserved=0):
    address = ctypes.addressof(memory) if isinstance(memory, ctypes.Array) else memory or 0
    packed = buffer(struct.pack("QIIHhiQQqQIi", tag, 7, flags, command, 0, file, address, size, offset,
                                reserved, counter is not None, counter or 0))
    KEPT.extend((memory, packed))
    return packed


def write(file, data, **keywords):
    return request(WRITE, file, buffer(data), len(data), **keywords)


class Context:
    def __init__(self, size=8):
        handle = longs(0)
        host_needs(libc("syscall", SETUP, size, handle) == 0, "native asynchronous I/O")
        self.handle = handle[0]

    def call(self, number, *arguments):
        return libc("syscall", number, self.handle, *arguments)

    def submit(self, *requests):
        return self.call(SUBMIT, len(requests), longs(*map(ctypes.addressof, requests)))

    def events(self, least=1, most=8, timeout=None):
        """Returns the tag and the result of each event, sorted."""
        out = buffer(32 * most)
        count = self.call(GETEVENTS, least, most, out, 0 if timeout is None else longs(*timespec(timeout)))
        return count if isinstance(count, str) else sorted(struct.iter_unpack("Q8xq8x", out.raw[:32 * count]))

    def run(self, *requests):
        count = self.submit(*requests)
        return count if isinstance(count, str) else self.events(count)


@probe
def reads_and_writes():
    context, file, first, second = Context(), created(), buffer(3), buffer(20)
    yield context.run(write(file, b"ab", offset=1, tag=5), write(file, b"z", offset=11, tag=6)), contents()
    yield context.run(request(READ, file, second, 20, 8)), second.raw
    yield context.run(request(READ, file, second, 20, 99)), context.run(write(file, b""))
    pieces = longs(ctypes.addressof(first), 3, ctypes.addressof(second), 2)
    yield context.run(request(READV, file, pieces, 2, 1)), first.raw, second.raw
    yield context.run(request(WRITEV, file, pieces, 2, 10)), contents(), os.lseek(file, 0, os.SEEK_CUR)
    yield context.run(write(file, b"!", flags=os.RWF_APPEND)), contents()
    yield context.run(write(os.open("file", os.O_WRONLY | os.O_APPEND), b"?")), contents()
    yield context.run(request(READ, os.open("/dev/urandom", os.O_RDONLY), second, 20))


@probe
def an_event_names_its_request():
    context, out, sent = Context(), longs(*[9] * 4), write(created(), b"abc", tag=77)
    yield context.submit(sent), context.call(GETEVENTS, 1, 1, out, 0), sent.raw[8:12]
    yield out[0], out[1] == ctypes.addressof(sent), out[2], out[3]


@variants(probe, fsync=lambda file: request(FSYNC, file), fdsync=lambda file: request(FDSYNC, file),
          dsync=lambda file: write(file, b"ab", flags=os.RWF_DSYNC),
          sync=lambda file: write(file, b"ab", flags=os.RWF_SYNC),
          opened_dsync=lambda _: write(os.open("file", os.O_WRONLY | os.O_DSYNC), b"ab"),
          folder=lambda _: request(FSYNC, os.open(".", os.O_RDONLY)))
def syncs(make):
    context, file = Context(), created()
    yield context.run(make(file)), contents()
    yield context.submit(make(file)), os.close(file), context.events()
    yield context.submit(make(created())), context.call(DESTROY), context.call(DESTROY)


@probe
def direct_write_without_waiting():
    context, page = Context(), mmap.mmap(-1, 4096)
    file = attempt(os.open, "file", os.O_RDWR | os.O_CREAT | os.O_DIRECT)
    host_needs(file != "EINVAL", "O_DIRECT in the temporary folder")
    os.write(file, page)
    os.fsync(file)
    memory = (ctypes.c_char * 4096).from_buffer(page)
    result = context.run(request(WRITE, file, memory, 4096, flags=os.RWF_NOWAIT | os.RWF_DSYNC))
    host_needs(result == [(0, 4096)], "RWF_NOWAIT for writes in the temporary folder")
    yield result


@probe
def completion_on_an_eventfd():
    context, file, counter, poller = Context(), created(), os.eventfd(0), select.epoll()
    poller.register(counter, select.EPOLLIN)
    yield context.submit(write(file, b"a", counter=counter, flags=os.RWF_DSYNC))
    yield len(poller.poll(5)), os.eventfd_read(counter), context.events(timeout=0)
    yield context.submit(request(FSYNC, file, counter=counter)), os.eventfd_read(counter), context.events()
    yield context.run(*[write(file, b"a", counter=counter)] * 3), os.eventfd_read(counter)
    yield context.submit(write(file, b"a", counter=file)), context.submit(write(file, b"a", counter=99))


@probe
def waiting():
    context, file = Context(), created()
    yield context.events(0), context.events(timeout=0), lasts(0.03, context.events, 1, 8, 0.03)
    yield context.submit(write(file, b"a")), lasts(0.03, context.events, 2, 8, 0.03)
    yield context.submit(*[write(file, b"a")] * 3), context.events(1, 2), context.events(0)
    context.submit(write(file, b"a"))
    soon(context.submit, write(file, b"bc"))
    yield context.events(2)
    soon(context.call, DESTROY)
    yield context.events()


@probe
def signals_end_a_wait():
    context, calls, out = Context(), caught(signal.SIGALRM), buffer()
    signal.siginterrupt(signal.SIGALRM, False)
    signal.setitimer(signal.ITIMER_REAL, 0.02, 0.02)
    yield context.events()
    yield context.submit(write(created(), b"a")), context.events(2)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
    calls.clear()
    nothing = signal_set()
    yield context.call(PGETEVENTS, 1, 1, out, 0, longs(ctypes.addressof(nothing), 8)), bool(calls)
    yield context.call(PGETEVENTS, 1, 1, out, longs(0, 1), 0)
    yield context.call(PGETEVENTS, 1, 1, out, 0, longs(ctypes.addressof(nothing), 7))


@probe
def the_ring_does_not_hide_events():
    """Libraries read the ring, and make no call if it has a known format and is empty."""
    context = Context()
    context.submit(write(created(), b"a"))
    head, tail, magic, _, incompatible = (ctypes.c_uint * 7).from_address(context.handle)[2:]
    yield head != tail or (magic != RING_MAGIC and incompatible != 0)


@probe
def a_context_fills_up():
    context, sent = Context(100), write(created(), b"a")
    yield context.submit(*[sent] * 100), 0 < context.submit(*[sent] * 50000) < 50000, context.submit(sent)
    yield len(context.events(100, 100)), context.submit(sent)


@probe
def a_context_belongs_to_its_process():
    context, file, results = Context(), created(), []
    in_thread(lambda: results.append(context.submit(write(file, b"a")))).join()
    yield results, os.waitpid(in_child(lambda: os._exit(context.events(0) == "EINVAL")), 0)[1]
    yield context.events(), Context().events(0)


@probe
def invalid_arguments():
    context, file, out = Context(), created(), buffer()
    yield [libc("syscall", SETUP, *given) for given in ((0, longs(0)), (1, longs(1)), (1, 8), (-1, longs(0)))]
    yield [libc("syscall", number, out, 0, 0, 0, 0) for number in (DESTROY, SUBMIT, GETEVENTS)]
    yield [context.call(SUBMIT, *given) for given in ((0, 0), (-1, 0), (1, 8), (1, longs(8)))]
    yield [context.call(GETEVENTS, *given) for given in ((2, 1, out, 0), (-1, 1, out, 0), (0, 1, out, 8))]
    yield context.call(CANCEL, write(file, b"a"), out), context.call(CANCEL, 8, out)
    for wrong in (write(99, b"a"), write(os.open("file", os.O_RDONLY), b"a"), write(file, b"a", offset=-1),
                  request(READ, os.open("file", os.O_WRONLY), out, 1), write(file, b"a", reserved=1),
                  request(READ, os.open("file", os.O_PATH), out, 1), write(file, b"a", flags=1 << 30),
                  request(4, file), request(FSYNC, file, size=1), request(FSYNC, os.pipe()[0]),
                  request(READV, file, 8, 1), request(READV, file, out, 2000), request(READ, file, 8, 1),
                  request(WRITE, file, out, 1 << 63)):
        yield context.run(wrong), context.run(write(file, b"a"), wrong)
    yield context.submit(write(file, b"a")), context.call(GETEVENTS, 1, 1, 8, 0), context.events()
