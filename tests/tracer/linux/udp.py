"""UDP datagrams."""
import ctypes
import os
import socket
import struct
from socket import IPPROTO_IP, MSG_DONTWAIT, MSG_PEEK, SOCK_DGRAM, SOL_SOCKET

from network import REUSEADDR, REUSEPORT, far, near, settle, udp_pair
from probe import buffer, host_needs, lasts, libc, longs, network_probe, probe, timeval, variants

IP_PKTINFO, SO_TIMESTAMP, SO_TIMESTAMPNS, UDP_SEGMENT, MSG_WAITFORONE = 8, 29, 35, 103, 0x10000


def drain(receiver):
    return list(iter(lambda: receiver.take(1 << 16), "EAGAIN"))


@probe
def unconnected():
    end = near.socket(kind=SOCK_DGRAM)
    yield from (end.events(), end.take(), end.send(b"x"), end.getpeername(), end.listen(1), end.accept())
    yield end.shutdown(socket.SHUT_WR)


@network_probe
def boundaries_and_order():
    receiver, sender = udp_pair()
    yield sender.send(b"one"), sender.send(b""), sender.sendmsg([b"t", b"wo"]), receiver.unread()
    yield receiver.events(), receiver.recvfrom(9) == (b"one", sender.getsockname())
    yield receiver.events(), receiver.unread(), drain(receiver), receiver.events()


@network_probe
def read_and_write():
    receiver, sender = far.udp(), near.udp()
    sender.connect(receiver.getsockname())
    descriptor = sender.fileno()
    yield os.write(descriptor, b"1"), os.write(descriptor, b""), os.writev(descriptor, [b"2", b"3"])
    yield sender.send(b"4"), drain(receiver), receiver.sendto(b"abc", sender.getsockname())
    yield libc("read", sender, buffer(), 0), os.read(descriptor, 2), sender.take()


@network_probe
def truncation():
    receiver, sender = udp_pair()
    for _ in range(3):
        sender.send(b"abcdef")
    yield receiver.recvmsg(2, 0, MSG_PEEK)[:3], receiver.recvmsg(3)[:3]
    yield libc("recv", receiver, buffer(), 1, socket.MSG_TRUNC)
    yield libc("recv", receiver, 0, 0, 0), receiver.take()


@network_probe
def largest_datagram():
    receiver, sender = udp_pair()
    yield sender.send(bytes(65508)), sender.send(bytes(65507)), len(receiver.recv(1 << 16))


@network_probe
def sending_binds_a_port():
    receiver, sender = far.udp(), near.socket(kind=SOCK_DGRAM)
    sender.sendto(b"x", receiver.getsockname())
    host, port = sender.getsockname()
    yield host, receiver.recvfrom(9) == (b"x", (near.address, port)), sender.bind((near.address, 0))


@network_probe
def a_connected_socket_ignores_others():
    receiver, friend, stranger = near.udp(), far.udp(), far.udp()
    stranger.sendto(b"early", receiver.getsockname())
    receiver.connect(friend.getsockname())
    stranger.sendto(b"late", receiver.getsockname())
    friend.sendto(b"friend", receiver.getsockname())
    yield drain(receiver), receiver.sendto(b"x", stranger.getsockname()), stranger.take()
    yield libc("connect", receiver, bytes(16), 16), receiver.getpeername(), receiver.send(b"x")


@variants(network_probe, read=("take",), write=("send", b"x"), option=("error",))
def refusal_is_reported_once_by(call):
    end = near.udp()
    end.connect(far.refusing_udp_port())
    yield from (end.send(b"x"), end.events(), getattr(end, call[0])(*call[1:]), end.events(), end.take())


@network_probe
def refusal_wakes_a_read():
    end = near.udp()
    end.connect(far.refusing_udp_port())
    end.soon("send", b"x")
    yield end.recv(1)


@network_probe
def refusal_needs_a_connection():
    end = near.udp()
    yield end.sendto(b"x", far.refusing_udp_port()), end.events(), end.take()


@network_probe
def blocking_read():
    receiver, sender = udp_pair()
    sender.soon("send", b"x")
    yield receiver.recv(9, socket.MSG_WAITALL)
    receiver.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, timeval(0.05))
    yield lasts(0.05, receiver.recv, 9)


@network_probe
def shutdown():
    _, end = udp_pair()
    yield end.shutdown(socket.SHUT_WR), end.send(b"x"), end.events()
    yield end.shutdown(socket.SHUT_RD), end.events(), end.take(), end.recv(1)


def burst(buffer_size, count):
    receiver, sender = far.udp((SOL_SOCKET, socket.SO_RCVBUF, buffer_size)), near.udp()
    host_needs(receiver.getsockopt(SOL_SOCKET, socket.SO_RCVBUF) == 2 * buffer_size, "large socket buffers")
    sender.connect(receiver.getsockname())
    for _ in range(count):
        os.write(sender.fileno(), bytes(1200))
    settle()
    return len(drain(receiver))


@network_probe
def a_large_buffer_holds_a_burst():
    yield burst(200_000, 130)


@network_probe
def a_small_buffer_drops_a_burst():
    yield 2 <= burst(8192, 50) <= 20


@probe
def exact_capacity():
    yield burst(100_000, 200)


@variants(probe, plain=(), reuseaddr=[REUSEADDR], reuseport=[REUSEPORT])
def bind_conflicts(options):
    address = near.udp(*options).getsockname()
    yield near.socket(kind=SOCK_DGRAM).bind(address), near.socket(*options, kind=SOCK_DGRAM).bind(address)
    yield near.socket(kind=SOCK_DGRAM).bind(("0.0.0.0", address[1])), near.socket(REUSEADDR).bind(address)


@network_probe
def packet_information():
    receiver, sender = udp_pair((IPPROTO_IP, IP_PKTINFO, 1))
    sender.send(b"x")
    (level, kind, data), = receiver.recvmsg(9, 99, MSG_PEEK)[1]
    yield level, kind, data[:4], data[4:] == socket.inet_aton(near.address) * 2, receiver.recvmsg(9, 0)[:3]
    yield receiver.sendmsg([b"y"], [(level, kind, data)], 0, sender.getsockname()), sender.take()


@variants(network_probe, microseconds=SO_TIMESTAMP, nanoseconds=SO_TIMESTAMPNS)
def timestamp(option):
    receiver, sender = udp_pair((SOL_SOCKET, option, 1))
    sender.send(b"x")
    yield [(level, kind, len(data)) for level, kind, data in receiver.recvmsg(9, 99)[1]]


@network_probe
def segmentation():
    receiver, sender = udp_pair()
    yield sender.setsockopt(socket.IPPROTO_UDP, UDP_SEGMENT, 4), sender.send(b"0123456789"), drain(receiver)
    size = (socket.IPPROTO_UDP, UDP_SEGMENT, struct.pack("H", 2))
    yield sender.sendmsg([b"abc"], [size]), drain(receiver)


class Messages:
    """An array of `struct mmsghdr`, each with one buffer."""

    def __init__(self, *contents):
        self.buffers = [ctypes.create_string_buffer(data, len(data)) for data in contents]
        self.vectors = [longs(ctypes.addressof(data), len(data)) for data in self.buffers]
        headers = [(0, 0, ctypes.addressof(vector), 1, 0, 0, 0, 0) for vector in self.vectors]
        self.array = longs(*sum(headers, ()))

    def results(self):
        """Returns the contents, the flags and the length of each message."""
        return list(zip([data.raw for data in self.buffers], self.array[6::8], self.array[7::8]))


@network_probe
def several_messages_in_one_call():
    end, peer = near.udp(), far.udp()
    end.connect(peer.getsockname())
    sent = Messages(b"one", b"", b"three")
    yield libc("sendmmsg", end, sent.array, 3, 0), sent.results(), settle(), drain(peer)
    for flags in MSG_DONTWAIT, MSG_WAITFORONE:
        peer.sendto(b"a", end.getsockname())
        peer.sendto(b"long", end.getsockname())
        received = Messages(b"..", b"..", b"..")
        yield libc("recvmmsg", end, received.array, 3, flags, 0), received.results()
    yield libc("recvmmsg", end, received.array, 3, MSG_DONTWAIT, 0)
    peer.sendto(b"a", end.getsockname())
    peer.soon("sendto", b"b", end.getsockname())
    yield libc("recvmmsg", end, received.array, 2, 0, 0)
