"""TCP connections, from the handshake to TIME_WAIT."""
import os
import signal
import socket
import struct
import termios
import time
from socket import (IPPROTO_TCP, MSG_DONTWAIT, MSG_PEEK, MSG_WAITALL, SHUT_RD, SHUT_RDWR, SHUT_WR, SO_RCVBUF,
                    SO_SNDBUF, SOL_SOCKET)

from network import LOOPBACK, REUSEADDR, REUSEPORT, far, fill, near, pair, settle
from probe import (attempt, buffer, caught, in_child, lasts, libc, network_probe, probe, soon, timeval,
                   until, variants)

SMALL_WINDOW = (SOL_SOCKET, SO_RCVBUF, 8192)
PATTERN = bytes(range(251)) * 4200


def fresh():
    return near.socket()


def listening():
    return near.listener()


def established():
    return pair()[0]


def refused():
    return near.connection(far.bound().getsockname(), blocking=False)


def connecting():
    address = far.listener(backlog=1).getsockname()
    return [near.connection(address, blocking=False) for _ in range(3)][-1]


def after(*steps):
    """Returns a function that brings a connection into a state, by steps such as "far.close"."""
    arguments = {"send": [b"abc"], "shutdown": [SHUT_WR]}

    def prepare():
        ends = dict(zip(["near", "far"], pair()))
        for end, method in (step.split(".") for step in steps):
            getattr(ends[end], method)(*arguments.get(method, []))
        return ends["near"]
    return prepare


STATES = dict(
    fresh=fresh, listening=listening, connecting=connecting, refused=refused, established=established,
    readable=after("far.send"), fin_sent=after("near.shutdown"),
    fin_received=after("far.send", "far.shutdown"),
    time_wait=after("near.shutdown", "far.send", "far.close"), closed=after("far.close", "near.shutdown"),
    reset=after("far.reset"), reset_after_data=after("far.send", "far.reset"),
    closed_unread=after("near.send", "far.close"), written_after_close=after("far.close", "near.send"))


@variants(network_probe, **STATES)
def read_when(prepare):
    end = prepare()
    yield from (end.events(), end.unread(), end.take(), end.take(), end.take(), end.events(), end.error())


@variants(network_probe, **STATES)
def write_when(prepare):
    end, signals = prepare(), caught(signal.SIGPIPE)
    for flags in 0, socket.MSG_NOSIGNAL, 0:
        yield end.send(b"x", MSG_DONTWAIT | flags), len(signals)


@variants(network_probe, **STATES)
def shut_down_when(prepare):
    end = prepare()
    peer = end.getpeername()
    yield from (isinstance(peer, tuple) or peer, end.error())
    yield from (end.error(), end.shutdown(SHUT_RDWR), end.events())


@network_probe
def names_agree():
    listener = far.listener()
    client = near.connection(listener.getsockname())
    server = listener.accept()
    yield client.getsockname() == server.getpeername(), client.getsockname()[0] == near.address
    yield client.getpeername() == server.getsockname() == listener.getsockname()
    yield near.connection(listener.getsockname()).getsockname() == listener.accepted_address()
    yield near.socket().getsockname()


@network_probe
def nonblocking_connect():
    address, client = far.listener().getsockname(), near.socket()
    client.setblocking(False)
    yield from (client.connect(address), client.events(), client.error())
    yield from (client.connect(address), client.connect(address))
    yield from (client.listen(1), client.bind((LOOPBACK, 0)))


@network_probe
def connect_again_after_refusal():
    server, client = far.bound(), near.socket()
    address = server.getsockname()
    yield client.connect(address)
    server.listen(1)
    yield from (client.connect(address), client.connect(address))


@network_probe
def connect_reports_an_earlier_refusal():
    address = far.bound().getsockname()
    client = near.connection(address, blocking=False)
    yield from (client.connect(address), client.connect(address), client.error(), client.connect(address))


@network_probe
def full_backlog_delays_connections():
    listener = far.listener(backlog=1)
    clients = [near.connection(listener.getsockname(), blocking=False) for _ in range(3)]
    yield [(client.events(), client.error()) for client in clients]
    yield clients[2].connect(listener.getsockname())
    listener.accept()
    clients[2].wait("OUT")
    yield clients[2].events(), clients[2].error()


@network_probe
def connect_timeout():
    address = far.listener(backlog=0).getsockname()
    near.connection(address)
    yield lasts(0.05, near.socket((SOL_SOCKET, socket.SO_SNDTIMEO, timeval(0.05))).connect, address)


@network_probe
def connections_are_accepted_in_order():
    listener = near.listener()
    for data in b"1", b"2", b"3":
        far.connection(listener.getsockname()).send_and_close(data)
    yield [listener.accept().read_to_end() for _ in range(3)]


@network_probe
def reset_before_accept():
    listener = near.listener()
    far.connection(listener.getsockname()).reset()
    yield listener.events()
    server = listener.accept()
    yield from (server.events(), server.getpeername(), server.take(), server.take())


@network_probe
def closing_a_listener_resets_its_queue():
    listener = far.listener()
    client = near.connection(listener.getsockname())
    listener.close()
    yield from (client.events(), client.take())


@probe
def shutdown_wakes_accept():
    listener = near.listener()
    listener.soon("shutdown", SHUT_RDWR)
    yield from (listener.accept(), listener.events(), listener.accept())


@network_probe
def accept_flags():
    listener = near.listener()
    listener.setblocking(False)
    yield listener.accept()
    for flags in 0, socket.SOCK_NONBLOCK, socket.SOCK_CLOEXEC:
        far.connection(listener.getsockname())
        accepted = libc("accept4", listener, 0, 0, flags)
        yield os.get_blocking(accepted), os.get_inheritable(accepted)


@network_probe
def half_close():
    client, server = pair()
    client.send(b"ask")
    client.shutdown(SHUT_WR)
    yield from (server.events(), server.take(), server.take(), server.send(b"answer"), client.take())


@network_probe
def data_after_shutting_down_reads():
    client, server = pair()
    client.shutdown(SHUT_RD)
    yield from (client.recv(9), server.events(), server.send(b"x"), client.take(), client.take())
    client.shutdown(SHUT_WR)
    yield from (server.send(b"y"), client.take(), server.events(), server.error())


@variants(network_probe, data=("send", b"x"), close=("close",), reset=("reset",))
def blocked_read_ends_by(call):
    client, server = pair()
    server.soon(*call)
    yield client.recv(9)


@probe
def shutdown_wakes_a_read():
    client, _ = pair()
    client.soon("shutdown", SHUT_RD)
    yield client.recv(9)


@variants(network_probe, data=("send", b"cdef"), close=("close",), reset=("reset",))
def wait_for_all_ends_by(call):
    client, server = pair()
    server.send(b"ab")
    yield client.recv(4, MSG_PEEK)
    server.soon(*call)
    yield from (client.recv(4, MSG_WAITALL), client.take(4, MSG_WAITALL))


@network_probe
def read_flags():
    client, server = pair()
    server.send(b"abcdef")
    yield from (client.recvfrom(1), client.recvmsg(1), libc("recv", client, 0, 2, socket.MSG_TRUNC))
    yield from (libc("read", client, buffer(), 0), client.take(), libc("read", client, buffer(), 0))
    yield from (client.sendto(b"x", client.getpeername()), client.send(b""), server.take(), server.take())


@network_probe
def read_timeout():
    server = pair((SOL_SOCKET, socket.SO_RCVTIMEO, timeval(0.05)), server=near, client=far)[1]
    yield lasts(0.05, server.recv, 1)
    yield lasts(0.05, attempt, os.read, server.fileno(), 1)
    yield lasts(0.05, near.listener((SOL_SOCKET, socket.SO_RCVTIMEO, timeval(0.05))).accept)


@network_probe
def write_timeout():
    client, _ = pair(SMALL_WINDOW)
    client.setsockopt(SOL_SOCKET, SO_SNDBUF, 8192)
    client.setsockopt(SOL_SOCKET, socket.SO_SNDTIMEO, timeval(0.05))
    yield 0 < client.send(PATTERN) < len(PATTERN)
    yield until(lambda: client.send(PATTERN) == "EAGAIN")


@network_probe
def low_water_mark():
    client, server = pair()
    client.setsockopt(SOL_SOCKET, socket.SO_RCVLOWAT, 4)
    yield from (server.send(b"ab"), client.events(), server.send(b"cd"), client.events(), client.take(3))
    server.soon("send", b"efgh")
    yield client.recv(9)


@variants(network_probe, blocking=True, nonblocking=False)
def many_short_writes(blocking):
    client, server = pair()
    client.setblocking(blocking)
    yield {attempt(os.write, client.fileno(), b"%03d\n" % line) for line in range(600)}
    client.close()
    yield server.read_to_end() == b"".join(b"%03d\n" % line for line in range(600))


@network_probe
def large_blocking_write():
    client, server = pair()
    server.soon("send_and_close", PATTERN * 6)
    yield client.read_to_end() == PATTERN * 6


@network_probe
def large_vectored_write():
    client, server = pair()
    pieces = [PATTERN[:9], b"", PATTERN[9:]]
    writer = soon(lambda: (os.writev(client.fileno(), pieces), os.close(client.detach())))
    yield server.read_to_end() == PATTERN
    writer.join()


def stalled():
    client, server = pair(SMALL_WINDOW)
    client.setsockopt(SOL_SOCKET, SO_SNDBUF, 8192)
    client.setblocking(False)
    return client, server, fill(client)


@network_probe
def back_pressure():
    client, server, sent = stalled()
    yield 8192 <= sent <= 1 << 17, client.events(), client.unread(termios.TIOCOUTQ) > 0
    yield len(server.recv(sent, MSG_WAITALL)) == sent
    client.wait("OUT")
    yield client.events()


@network_probe
def default_buffers_are_bounded():
    client, _ = pair()
    client.setblocking(False)
    yield 1 << 16 <= fill(client) < 1 << 27


@probe
def exact_capacity():
    yield stalled()[2]


@network_probe
def close_delivers_what_is_queued():
    client, server, sent = stalled()
    client.close()
    yield len(server.read_to_end()) == sent


@network_probe
def reset_wakes_a_blocked_write():
    client, server, _ = stalled()
    client.setblocking(True)
    server.soon("close")
    yield client.sendall(PATTERN) in ("ECONNRESET", "EPIPE"), client.send(b"x")


@network_probe
def close_lingers():
    client, _, _ = stalled()
    client.setsockopt(SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 1))
    yield lasts(1, client.close)


@network_probe
def queue_lengths():
    client, server = pair()
    client.send(b"abc")
    yield server.unread(), until(lambda: client.unread(termios.TIOCOUTQ) == 0)


@network_probe
def corked_data_is_sent_later():
    client, server = pair()
    client.setsockopt(IPPROTO_TCP, socket.TCP_CORK, 1)
    client.send(b"a")
    client.setsockopt(IPPROTO_TCP, socket.TCP_CORK, 0)
    yield from (server.recv(9), client.send(b"b", socket.MSG_MORE))
    yield from (client.send(b"c"), server.recv(2, MSG_WAITALL))


@network_probe
def urgent_data():
    client, server = pair()
    yield from (server.send(b"a"), server.send(b"!", socket.MSG_OOB), client.events(), client.take())


@variants(network_probe, neither=((), ()), old=([REUSEADDR], ()), new=((), [REUSEADDR]),
          both=([REUSEADDR], [REUSEADDR]))
def bind_in_time_wait_with_reuse_on(options):
    client, server = pair(*options[0])
    address = server.getsockname()
    yield far.socket(*options[1]).bind(address)
    server.close()
    client.close()
    yield far.socket(*options[1]).bind(address)


@variants(network_probe, passive_close="close", reset="reset")
def no_time_wait_after(method):
    client, server = pair()
    address = server.getsockname()
    getattr(client, method)()
    server.close()
    yield far.socket().bind(address)


@variants(probe, plain=(), reuseaddr=[REUSEADDR], reuseport=[REUSEPORT])
def bind_conflicts(options):
    first, second = near.bound(*options), near.socket(*options)
    address = first.getsockname()
    yield near.socket().bind(address), near.socket().bind(("127.0.0.2", address[1]))
    yield near.socket().bind(("0.0.0.0", address[1]))
    if (result := second.bind(address)) is None:
        yield first.listen(1), second.listen(1), near.socket(*options).bind(address)
    yield result, first.bind(address)


@probe
def port_is_free_after_close():
    listener = near.listener()
    address = listener.getsockname()
    listener.close()
    yield near.socket().bind(address)


@variants(network_probe, first=0, last=1)
def shared_port_after_closing(index):
    listeners = [far.listener(REUSEPORT), far.socket(REUSEPORT)]
    address = listeners[0].getsockname()
    yield listeners[1].bind(address), listeners[1].listen(8)
    listeners.pop(index).close()
    yield near.socket().connect(address), listeners[0].events()


@probe
def other_loopback_addresses():
    listener, client = near.socket(), near.socket()
    yield listener.bind(("127.0.0.2", 0)), listener.listen(1), client.bind(("127.0.0.3", 0))
    yield client.connect(listener.getsockname()), listener.accepted_address()[0]


@network_probe
def duplicates_keep_a_connection_open():
    client, server = pair()
    copy = os.dup(client.fileno())
    client.close()
    yield server.events(), os.write(copy, b"x"), os.close(copy), server.read_to_end()


@network_probe
def a_child_keeps_a_connection_open():
    client, server = pair()
    reader, writer = os.pipe()
    in_child(lambda: os.write(client.fileno(), os.read(reader, 9)))
    client.close()
    yield server.events(), os.write(writer, b"child"), server.read_to_end()


@variants(network_probe, inherited=True, close_on_exec=False)
def connection_after_exec(inherited):
    client, server = pair()
    os.dup2(client.fileno(), 9, inherited)
    in_child(lambda: os.execv("/bin/sh", ["sh", "-c", "exec 2>&-; echo hello >&9"]))
    client.close()
    os.close(9)
    yield server.read_to_end()


@network_probe
def a_passed_descriptor_keeps_a_connection_open():
    client, server = pair()
    sender, receiver = socket.socketpair()
    socket.send_fds(sender, [b"x"], [client.fileno()])
    client.close()
    yield server.events()
    with socket.socket(fileno=socket.recv_fds(receiver, 1, 1)[1][0]) as passed:
        yield passed.family.name, passed.getpeername() == server.getsockname(), passed.send(b"passed")
    yield server.read_to_end()


@network_probe
def killing_a_process_closes_its_connection():
    client, server = pair()
    child = in_child(lambda: time.sleep(20))
    client.close()
    os.kill(child, signal.SIGKILL)
    yield server.recv(1)


@network_probe
def sendfile():
    client, server = pair()
    file = os.open("file", os.O_RDWR | os.O_CREAT)
    os.pwrite(file, b"0123456789", 0)
    yield os.sendfile(client.fileno(), file, 7, 9), os.sendfile(client.fileno(), file, None, 2)
    yield os.lseek(file, 0, os.SEEK_CUR)
    yield os.sendfile(client.fileno(), file, 10, 1), server.recv(5, MSG_WAITALL)


@network_probe
def splice():
    client, server = pair()
    reader, writer = os.pipe()
    server.send(b"abc")
    yield libc("splice", client, 0, writer, 0, 9, 0), libc("splice", reader, 0, client, 0, 9, 0)
    settle()
    yield server.take()
