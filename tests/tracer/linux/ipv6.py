"""IPv6 on loopback, and sockets that serve both families."""
import socket
from socket import AF_INET6, IPPROTO_IPV6, IPV6_V6ONLY, SOCK_DGRAM, SOL_SOCKET

from network import LOOPBACK, far, near, needs_ipv6
from probe import TRACED, host_needs, network_probe, probe

DUAL_STACK = (IPPROTO_IPV6, IPV6_V6ONLY, 0)


def ipv6_listener(host, address, *options):
    needs_ipv6()
    listener = host.socket(*options, family=AF_INET6)
    if not TRACED:  # Nothing outside the host may reach a listener on the wildcard address.
        host_needs(listener.setsockopt(SOL_SOCKET, socket.SO_BINDTODEVICE, b"lo") is None, "SO_BINDTODEVICE")
    listener.bind((address, 0))
    return listener, listener.getsockname()[1]


@network_probe
def dual_stack_listener():
    listener, port = ipv6_listener(far, "::", DUAL_STACK)
    yield listener.getsockname()[0], far.socket().bind((far.address, port)), listener.listen(1)
    client, server = near.connection((far.address, port)), listener.accept()
    listener.close()
    yield server.getpeername() == ("::ffff:" + near.address, client.getsockname()[1], 0, 0)
    yield server.getsockname()[0] == "::ffff:" + far.address, client.send(b"x"), server.take()


@probe
def ipv6_only_leaves_the_ipv4_port_free():
    _, port = ipv6_listener(near, "::", (IPPROTO_IPV6, IPV6_V6ONLY, 1))
    yield near.socket().bind((LOOPBACK, port)), near.socket(family=AF_INET6).bind(("::1", port))


@probe
def tcp_on_loopback():
    listener, port = ipv6_listener(near, "::1")
    client = near.socket(family=AF_INET6)
    yield client.getsockname(), listener.listen(1), client.connect(("::1", port))
    server = listener.accept()
    yield server.getpeername()[0], server.getsockname()[0], client.send(b"x"), server.take()


@network_probe
def tcp_to_a_mapped_address():
    needs_ipv6()
    listener, client = far.listener(), near.socket(DUAL_STACK, family=AF_INET6)
    yield client.connect(("::ffff:" + far.address, listener.getsockname()[1]))
    yield client.getsockname()[0] == "::ffff:" + near.address, listener.accepted_address()[0] == near.address


@probe
def udp_on_loopback():
    needs_ipv6()
    receiver, sender = (near.socket(kind=SOCK_DGRAM, family=AF_INET6) for _ in range(2))
    yield receiver.bind(("::1", 0)), sender.bind(("::1", 0)), sender.sendto(b"x", receiver.getsockname())
    yield receiver.recvfrom(9) == (b"x", sender.getsockname()), receiver.getsockname()[0]


@probe
def udp_on_a_mapped_address():
    needs_ipv6()
    receiver = near.socket(DUAL_STACK, kind=SOCK_DGRAM, family=AF_INET6)
    sender = near.udp()
    yield receiver.bind(("::ffff:" + LOOPBACK, 0)), sender.sendto(b"x", (LOOPBACK, receiver.getsockname()[1]))
    source = receiver.recvfrom(9)[1]
    yield source[0], receiver.sendto(b"y", source), sender.take()
