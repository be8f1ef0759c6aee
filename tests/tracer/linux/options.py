"""Socket options: their defaults, their ranges and their inheritance."""
import socket
import struct
from socket import AF_INET6, IPPROTO_IP, IPPROTO_IPV6, IPPROTO_TCP, SOCK_DGRAM, SOL_SOCKET

from network import far, near, needs_ipv6, pair
from probe import buffer, libc, longs, network_probe, probe, timeval, variants

LEVELS = {"SO": SOL_SOCKET, "TCP": IPPROTO_TCP, "IP": IPPROTO_IP, "IPV6": IPPROTO_IPV6}
SWITCHES = "SO_REUSEADDR SO_REUSEPORT SO_KEEPALIVE SO_OOBINLINE SO_BROADCAST TCP_NODELAY TCP_CORK".split()
NUMBERS = ("TCP_KEEPIDLE TCP_KEEPINTVL TCP_KEEPCNT TCP_SYNCNT TCP_USER_TIMEOUT TCP_NOTSENT_LOWAT SO_RCVLOWAT "
           "IP_TTL IP_TOS").split()


def option(name):
    return LEVELS[name.split("_")[0]], getattr(socket, name)


def values(end, names):
    return [end.getsockopt(*option(name)) for name in names]


@probe
def defaults():
    names = SWITCHES + "TCP_USER_TIMEOUT TCP_DEFER_ACCEPT TCP_QUICKACK SO_RCVLOWAT SO_SNDLOWAT IP_TOS".split()
    end = near.socket()
    yield values(end, names)
    yield [end.getsockopt(*option(name), 32) for name in ("SO_LINGER", "SO_RCVTIMEO", "SO_SNDTIMEO")]


@probe
def defaults_from_sysctls_are_positive():
    names = "SO_RCVBUF SO_SNDBUF TCP_KEEPIDLE TCP_KEEPINTVL TCP_KEEPCNT TCP_SYNCNT TCP_MAXSEG IP_TTL".split()
    yield [value > 0 for value in values(near.socket(), names)]


@probe
def identity():
    for end in near.socket(), near.listener(), pair()[1], near.udp():
        yield values(end, "SO_TYPE SO_DOMAIN SO_PROTOCOL SO_ACCEPTCONN SO_ERROR".split())


@variants(probe, **{name: name for name in SWITCHES + NUMBERS})
def set_and_get(name):
    end = near.socket()
    for value in 8, 100:
        yield end.setsockopt(*option(name), value), end.getsockopt(*option(name))
    yield end.setsockopt(*option(name), 0), name in SWITCHES and end.getsockopt(*option(name))


@probe
def out_of_range():
    for name, value in [("TCP_KEEPIDLE", 40000), ("TCP_KEEPINTVL", -1), ("TCP_KEEPCNT", 128), ("IP_TTL", 256),
                        ("TCP_USER_TIMEOUT", -1), ("TCP_MAXSEG", 1), ("TCP_SYNCNT", 200)]:
        yield near.socket().setsockopt(*option(name), value)


@probe
def buffer_sizes_are_doubled():
    end = near.socket()
    for name in "SO_RCVBUF", "SO_SNDBUF":
        yield end.setsockopt(*option(name), 20000), end.getsockopt(*option(name))
        yield end.setsockopt(*option(name), 1), 2048 <= end.getsockopt(*option(name)) <= 8192


@probe
def structures():
    end = near.socket()
    for name, value in [("SO_LINGER", struct.pack("ii", 7, 3)), ("SO_RCVTIMEO", timeval(1.5)),
                        ("SO_SNDTIMEO", timeval(2)), ("SO_RCVTIMEO", struct.pack("ll", 0, 10**6))]:
        yield end.setsockopt(*option(name), value), end.getsockopt(*option(name), 32)


@probe
def lengths():
    end = near.socket()
    yield [end.setsockopt(*option(name), b"\1") for name in ("SO_KEEPALIVE", "TCP_NODELAY", "IP_TTL")]
    yield [end.setsockopt(*option(name), 1) for name in ("SO_LINGER", "SO_RCVTIMEO")]
    yield [end.getsockopt(*option("SO_TYPE"), size) for size in (1, 4, 64)]


@probe
def unknown():
    for end in near.socket(), near.udp():
        yield [(end.setsockopt(level, 9999, 1), end.getsockopt(level, 9999))
               for level in (SOL_SOCKET, IPPROTO_IP, IPPROTO_TCP, socket.IPPROTO_UDP, 9999)]


@probe
def read_only():
    yield [near.socket().setsockopt(*option(name), 1) for name in ("SO_TYPE", "SO_ERROR", "SO_ACCEPTCONN")]


@probe
def of_another_protocol():
    end = near.udp()
    yield end.setsockopt(*option("TCP_NODELAY"), 1), end.getsockopt(*option("TCP_NODELAY"))
    yield end.setsockopt(*option("IPV6_V6ONLY"), 1), end.getsockopt(*option("IPV6_V6ONLY"))


@probe
def ipv6_only():
    needs_ipv6()
    for kind in socket.SOCK_STREAM, SOCK_DGRAM:
        end = near.socket(kind=kind, family=AF_INET6)
        yield end.setsockopt(*option("IPV6_V6ONLY"), 5), values(end, ["IPV6_V6ONLY", "SO_DOMAIN"])
        yield end.bind(("::1", 0)), end.setsockopt(*option("IPV6_V6ONLY"), 0)


@network_probe
def inherited_from_the_listener():
    names = ("SO_REUSEADDR SO_KEEPALIVE TCP_NODELAY TCP_KEEPIDLE TCP_KEEPINTVL TCP_KEEPCNT TCP_USER_TIMEOUT "
             "SO_RCVLOWAT").split()
    buffers = ["SO_RCVBUF", "SO_SNDBUF"]
    _, server = pair(*[(*option(name), 100) for name in names], *[(*option(name), 30000) for name in buffers],
                     (*option("SO_LINGER"), struct.pack("ii", 1, 9)), (*option("SO_SNDTIMEO"), timeval(3)))
    yield values(server, names + buffers)
    yield [server.getsockopt(*option(name), 32) for name in ("SO_LINGER", "SO_SNDTIMEO")]


@network_probe
def deferred_accept_delivers_data():
    listener = far.listener((*option("TCP_DEFER_ACCEPT"), 5))
    near.connection(listener.getsockname()).send(b"x")
    yield listener.accept().recv(1)


@network_probe
def keepalives_leave_a_live_connection_alone():
    client, server = pair()
    for name in "TCP_KEEPIDLE", "TCP_KEEPINTVL", "TCP_KEEPCNT", "SO_KEEPALIVE":
        client.setsockopt(*option(name), 1)
    yield client.events(0, 2200), server.send(b"x"), client.take()


@network_probe
def connection_state():
    def state(end):
        return end.getsockopt(*option("TCP_INFO"), 104)[0]

    client, server = pair()
    yield state(near.socket()), state(near.listener()), state(client)
    yield len(client.getsockopt(*option("TCP_INFO"), 104)), client.getsockopt(*option("TCP_MAXSEG")) > 500
    yield server.shutdown(socket.SHUT_WR), state(client), client.shutdown(socket.SHUT_WR), state(client)


@probe
def a_short_address_buffer_is_not_overrun():
    address, length = buffer(b"?" * 19), longs(2)
    yield libc("getsockname", near.bound(), address, length), length[0], address.raw


@probe
def local_names():
    yield socket.getaddrinfo(b"localhost", 80, socket.AF_INET, socket.SOCK_STREAM)[0][4]
    yield socket.if_nameindex()[0], socket.if_nametoindex("lo")
