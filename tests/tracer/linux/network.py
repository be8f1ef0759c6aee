"""Sockets that a probe controls, whether they are in its own process or on another node.

`near` is the probe's own host, and `far` is either the same or a remote-controlled process. A method of
their sockets returns the name of an error instead of raising it, and returns only when the packets that it
caused have been delivered and answered."""
import fcntl
import os
import pickle
import select
import socket
import struct
import termios
import time
from socket import AF_INET, AF_INET6, IPPROTO_TCP, MSG_DONTWAIT, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET

from probe import TRACED, attempt, error_name, host_needs, soon

LOOPBACK = "127.0.0.1"
EVENTS = {name: getattr(select, "POLL" + name) for name in "IN PRI OUT ERR HUP RDHUP NVAL".split()}
SENDS_PACKETS = {"connect", "send", "sendall", "sendto", "sendmsg", "shutdown", "close", "reset"}
NODELAY = (IPPROTO_TCP, socket.TCP_NODELAY, 1)
REUSEADDR = (SOL_SOCKET, socket.SO_REUSEADDR, 1)
REUSEPORT = (SOL_SOCKET, socket.SO_REUSEPORT, 1)


def event_names(mask):
    return "|".join(name for name, bit in EVENTS.items() if mask & bit) or "-"


def events(file, wanted=select.POLLIN | select.POLLPRI | select.POLLOUT | select.POLLRDHUP, timeout=0):
    poll = select.poll()
    poll.register(file, wanted)
    return event_names(sum(mask for _, mask in poll.poll(timeout)))


def settle():
    """Waits until no packet is in flight.

    Natively, all processes share one CPU, whose loopback queue is first in, first out. So each datagram
    that returns proves that one more hop of every earlier exchange is complete."""
    if TRACED:
        return time.sleep(0.005)
    with socket.socket(type=SOCK_DGRAM) as marker:
        marker.bind((LOOPBACK, 0))
        for _ in range(4):
            marker.sendto(b"x", marker.getsockname())
            marker.recv(1)


class Socket(socket.socket):
    """A real socket, with the compound operations that must run on its own host."""

    events = events

    def wait(self, name):
        events(self, EVENTS[name], 10_000)

    def error(self):
        return error_name(self.getsockopt(SOL_SOCKET, socket.SO_ERROR))

    def accept(self):
        return Socket(fileno=self._accept()[0])

    def accepted_address(self):
        return self._accept()[1]

    def reset(self):
        self.setsockopt(SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.close()

    def take(self, size=99, flags=0):
        return self.recv(size, flags | MSG_DONTWAIT)

    def unread(self, request=termios.FIONREAD):
        return struct.unpack("i", fcntl.ioctl(self, request, bytes(4)))[0]

    def read_to_end(self):
        return b"".join(iter(lambda: self.recv(1 << 16), b""))

    def send_and_close(self, data):
        self.sendall(data)
        self.close()

    def soon(self, method, *arguments):
        soon(attempt, getattr(self, method), *arguments)


class Sockets:
    """The sockets of this process, by number."""

    def __init__(self):
        self.sockets = []

    def call(self, number, method, arguments):
        """Returns whether the result is the number of a new socket, and the result."""
        result = attempt(Socket if number is None else getattr(self.sockets[number], method), *arguments)
        if not isinstance(result, Socket):
            return False, result
        self.sockets.append(result)
        return True, len(self.sockets) - 1

    def serve(self, control):
        stream = control.makefile("rwb")
        while stream.peek(1):
            pickle.dump(self.call(*pickle.load(stream)), stream)
            stream.flush()


class RemoteSockets:
    """The sockets of a process that runs `Sockets.serve`."""

    def __init__(self, control):
        self.stream = control.makefile("rwb")

    def call(self, *request):
        pickle.dump(request, self.stream)
        self.stream.flush()
        return pickle.load(self.stream)


class Handle:
    """Forwards calls to a `Socket` on either host."""

    def __init__(self, host, number):
        self.host, self.number = host, number

    def __repr__(self):
        return "socket"

    def __getattr__(self, method):
        def forward(*arguments):
            is_socket, result = self.host.sockets.call(self.number, method, arguments)
            if method in SENDS_PACKETS:
                settle()
            return Handle(self.host, result) if is_socket else result
        return forward


class Host:
    def __init__(self):
        self.address, self.sockets = LOOPBACK, Sockets()

    def socket(self, *options, kind=SOCK_STREAM, family=AF_INET):
        new = Handle(self, None).create(family, kind)
        if not isinstance(new, Handle):
            raise RuntimeError(f"socket: {new}")
        for option in options:
            new.setsockopt(*option)
        return new

    def bound(self, *options, kind=SOCK_STREAM):
        new = self.socket(*options, kind=kind)
        new.bind((self.address, 0))
        return new

    def listener(self, *options, backlog=16):
        new = self.bound(*options)
        new.listen(backlog)
        return new

    def connection(self, address, *options, blocking=True):
        """Disables Nagle's algorithm, which would make results depend on delayed acknowledgements."""
        new = self.socket(NODELAY, *options)
        new.setblocking(blocking)
        new.connect(address)
        return new

    def udp(self, *options):
        return self.bound(*options, kind=SOCK_DGRAM)

    def refusing_udp_port(self, port=0):
        """A socket that is connected to itself refuses all others, and keeps other programs off the port."""
        holder = self.socket(kind=SOCK_DGRAM)
        if holder.bind((self.address, port)) is not None:
            raise RuntimeError("the port is in use")
        holder.connect(holder.getsockname())
        return holder.getsockname()


near, far = Host(), Host()


def pair(*options, server=far, client=near):
    """Returns both ends of a connection. The options are those of the listener."""
    listener = server.listener(NODELAY, *options)
    ends = client.connection(listener.getsockname()), listener.accept()
    listener.close()
    return ends


def udp_pair(*options):
    """Returns a near receiver with these options, and a far sender that is connected to it."""
    receiver, sender = near.udp(*options), far.udp()
    sender.connect(receiver.getsockname())
    return receiver, sender


def fill(sender):
    """Sends until nothing more fits, and returns the number of bytes."""
    total, chunk = 0, bytes(1 << 16)
    while total < 1 << 27:
        before = total
        while total < 1 << 27 and isinstance(sent := attempt(os.write, sender.fileno(), chunk), int):
            total += sent
        if total == before:
            break
        time.sleep(0.06)  # A delayed acknowledgement may still make room.
    return total


def needs_ipv6():
    host_needs(attempt(lambda: socket.socket(AF_INET6).bind(("::1", 0))) is None, "IPv6 on loopback")
