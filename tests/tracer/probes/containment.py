"""The probes of containment_test.cpp. The test passes them its own listeners and processes."""
import ctypes
import os
import sys
from socket import AF_INET, AF_INET6, AF_UNIX, SOCK_DGRAM, socket

LIBC = ctypes.CDLL(None)


def connect(tcp_port, udp_port, path):
    os.symlink(path, "link")
    for family, to in ((AF_INET, ("127.0.0.1", int(tcp_port))),
                       (AF_INET6, ("::ffff:127.0.0.1", int(tcp_port))), (AF_UNIX, path), (AF_UNIX, "link")):
        print(socket(family).connect_ex(to))
    print(socket(type=SOCK_DGRAM).sendto(b"x", ("127.0.0.1", int(udp_port))))


def send_signals(process):
    pid, info = int(process), (ctypes.c_int * 32)(15, 0, -1)
    for arguments in ((62, pid, 15), (62, -pid, 15), (62, pid, 9), (200, pid, 15), (234, pid, pid, 15),
                      (129, pid, 15, info), (297, pid, pid, 15, info), (434, pid, 0), (109, 0, pid)):
        print(LIBC.syscall(*arguments), end=" ")
    print()


def hold_resources():
    LIBC.shmget(7, 4096, 0o1600)
    os.mkdir("d")
    open("d/f", "w").close()
    os.chmod("d", 0)
    if os.fork() == 0:
        os.setsid()
    input()


globals()[sys.argv[1]](*sys.argv[2:])
