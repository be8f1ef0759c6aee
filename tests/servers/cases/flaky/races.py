"""Tests with a race each: races.py NAME. With the further argument `fixed`, they cannot fail."""
import os
import select
import signal
import socket
import struct
import sys
import threading
import time

IS_FIXED = "fixed" in sys.argv


def signals_too_early():
    reader, writer = os.pipe()
    if os.fork() == 0:
        time.sleep(0.001)
        if IS_FIXED:
            os.mkdir("/tmp/done")
        os.write(writer, b"!")
        os.makedirs("/tmp/done", exist_ok=True)
        os._exit(0)
    os.read(reader, 1)
    assert os.path.isdir("/tmp/done"), "the folder is missing"


def sleeps_instead_of_joining():
    sizes = []
    worker = threading.Thread(target=lambda: sizes.append(os.path.getsize(__file__)))
    worker.start()
    worker.join(None if IS_FIXED else 0.002)
    assert sizes, "the worker is late"


def expects_an_order_of_connections():
    listener = socket.create_server(("127.0.0.1", 0))
    pairs = [(socket.create_connection(listener.getsockname()), listener.accept()[0]) for _ in "ab"]
    for text in (b"1", b"2", b"3"):
        for sender, _ in pairs:
            sender.send(text)
    assert pairs[1][1].recv(3, socket.MSG_WAITALL) == b"123"
    readable, _, _ = select.select([pairs[0][1]], [], [], None if IS_FIXED else 0)
    assert readable, "the second has overtaken the first"


def uses_loopback_addresses():
    listener = socket.create_server(("127.0.1.211", 0))
    socket.create_connection(listener.getsockname())
    get_addresses, dump = 22, 0x301
    netlink = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW)
    netlink.send(struct.pack("IHHIIB7x", 24, get_addresses, dump, 1, 0, socket.AF_INET6))
    assert socket.inet_pton(socket.AF_INET6, "::1") in netlink.recv(4096)


def binds_a_socket():
    listener = socket.socket(socket.AF_UNIX)
    listener.bind("own.sock")
    listener.listen()
    socket.socket(socket.AF_UNIX).connect("own.sock")
    os.unlink("own.sock")
    socket.socket(socket.AF_UNIX).bind("own.sock")


def misses_two_deadlines():
    start = time.monotonic()
    os.mkdir("/tmp/folder")
    elapsed = time.monotonic() - start
    assert elapsed < 0.02, "the long deadline has passed"
    assert elapsed < 0.002, "the short deadline has passed"


def fails_in_two_ways():
    start = time.monotonic()
    os.mkdir("/tmp/folder")
    sys.exit(3 if time.monotonic() - start > 0.02 else 4)


def loses_a_signal():
    has_arrived = []
    signal.signal(signal.SIGUSR1, lambda *_: has_arrived.append(True))
    if os.fork() == 0:
        time.sleep(0.01)
        os.kill(os.getppid(), signal.SIGUSR1)
        os._exit(0)
    if not has_arrived:
        signal.pause()


def makes_many_calls():
    start = time.monotonic()
    for _ in range(120_000):
        os.getppid()
    assert time.monotonic() - start < 0.3


def reads_the_clock():
    stamps = [time.monotonic() for _ in range(300_000)]
    assert stamps[-1] - stamps[0] < 1


globals()[sys.argv[1]]()
