"""TCP and UDP in their corner cases."""
import errno
import select
import socket
import struct
import threading
import time

from probe import gives, main

HERE = "127.0.0.1"


def listener():
    return socket.create_server((HERE, 0))


def pair():
    with listener() as door:
        near = socket.create_connection(door.getsockname())
        return near, door.accept()[0]


def closed_port():
    bound = socket.socket()
    bound.bind((HERE, 0))
    return bound


def begin_connect(address):
    s = socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
    first = s.connect_ex(address)
    select.select([], [s], [], 1)
    return errno.errorcode.get(first), errno.errorcode.get(s.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR))


def udp():
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.bind((HERE, 0))
    s.settimeout(0.2)
    return s


@gives((True, True, socket.AF_INET, socket.SOCK_STREAM))
def names_agree():
    a, b = pair()
    return a.getsockname() == b.getpeername(), a.getpeername() == b.getsockname(), a.family, a.type


@gives("ECONNREFUSED")
def blocking_connect_refused():
    with closed_port() as port:
        socket.socket().connect(port.getsockname())


@gives(("EINPROGRESS", "ECONNREFUSED"))
def nonblocking_connect_refused():
    with closed_port() as port:
        return begin_connect(port.getsockname())


@gives(("EINPROGRESS", None))
def nonblocking_connect():
    with listener() as door:
        return begin_connect(door.getsockname())


@gives("EADDRINUSE")
def address_in_use():
    with listener() as door:
        socket.socket().bind(door.getsockname())


@gives(None)
def address_free_again():
    with listener() as door:
        address = door.getsockname()
    return socket.socket().bind(address)


@gives(((b"ask", b""), b"answer"))
def half_close():
    a, b = pair()
    a.sendall(b"ask")
    a.shutdown(socket.SHUT_WR)
    got = b.recv(9), b.recv(9)
    b.sendall(b"answer")
    return got, a.recv(9)


@gives("ECONNRESET")
def close_with_unread_bytes():
    a, b = pair()
    a.sendall(b"x")
    time.sleep(0.05)
    b.close()
    return a.recv(9)


@gives("EPIPE")
def write_after_close():
    a, b = pair()
    b.close()
    time.sleep(0.05)
    a.send(b"x")
    time.sleep(0.05)
    a.send(b"x")


@gives((b"ab", (b"abc", None)))
def peek():
    a, b = pair()
    a.sendall(b"abc")
    return b.recv(2, socket.MSG_PEEK), b.recvfrom(9)


@gives("EAGAIN")
def read_timeout():
    a, b = pair()
    a.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 100_000))
    return a.recv(1)


@gives(True)
def large_blocking_write():
    a, b = pair()
    data = bytes(range(256)) * 4096
    threading.Thread(target=lambda: (a.sendall(data), a.close())).start()
    return b.makefile("rb").read() == data


@gives(True)
def large_nonblocking_write():
    a, b = pair()
    a.settimeout(5)
    data = bytes(range(256)) * 24576
    threading.Thread(target=lambda: (a.sendall(data), a.close())).start()
    return b.makefile("rb").read() == data


@gives((b"on", b"two", True))
def datagrams_keep_their_bounds():
    a, b = udp(), udp()
    a.sendto(b"one", b.getsockname())
    a.sendmsg([b"t", b"wo"], [], 0, b.getsockname())
    (one, source), two = b.recvfrom(2), b.recvmsg(9)
    return one, two[0], source == two[3] == a.getsockname()


@gives(b"answer")
def connected_datagrams():
    a, b = udp(), udp()
    a.connect(b.getsockname())
    a.send(b"ask")
    b.sendto(b"answer", b.recvfrom(9)[1])
    return a.recv(9)


@gives("ECONNRESET")
def linger_zero_resets():
    a, b = pair()
    b.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    b.close()
    return a.recv(1)


@gives("timeout")
def reader_that_never_reads_stops_the_writer():
    a, b = pair()
    a.settimeout(0.5)
    return a.sendall(bytes(16 << 20))


@gives(b"abcdef")
def wait_for_all():
    a, b = pair()
    a.sendall(b"abc")
    threading.Timer(0.02, a.sendall, [b"def"]).start()
    return b.recv(6, socket.MSG_WAITALL)


@gives("EAGAIN")
def do_not_wait():
    a, b = socket.socketpair()
    return a.recv(1, socket.MSG_DONTWAIT)


@gives("EAGAIN")
def read_timeout_of_a_socket_pair():
    a, b = socket.socketpair()
    a.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 10_000))
    return a.recv(1)


@gives(True)
def large_vectored_write():
    a, b = pair()
    pieces = [bytes([i]) * 100_000 for i in range(5)]
    threading.Thread(target=lambda: (a.sendmsg(pieces), a.close())).start()
    return b.makefile("rb").read() == b"".join(pieces)


@gives([b"x", b"x"])
def unix_names():
    got = []
    for name in ("own.sock", "\0seedbed-probe"):
        door, near = socket.socket(socket.AF_UNIX), socket.socket(socket.AF_UNIX)
        door.bind(name)
        door.listen()
        near.connect(name)
        near.send(b"x")
        got.append(door.accept()[0].recv(1))
    return got


@gives((1, "lo"))
def first_interface():
    return socket.if_nameindex()[0]


@gives(True)
def shared_port():
    first = socket.create_server((HERE, 0), reuse_port=True)
    return socket.create_server(first.getsockname(), reuse_port=True).getsockname() == first.getsockname()


main()
