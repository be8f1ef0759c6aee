"""The probes of calls_test.cpp."""
import ctypes
import os
import socket
import sys
import threading

LIBC = ctypes.CDLL(None)


def create_system_v_objects():
    key = 0x5eedbed
    print(LIBC.semget(key, 1, 0o3600), LIBC.msgget(key, 0o3600))
    input()


def fail_after_gaps():
    ring = LIBC.syscall(425, 1, 0)  # io_uring_setup
    socket.socket().setsockopt(socket.SOL_TCP, socket.TCP_DEFER_ACCEPT, 1)
    os.path.exists("/proc/self/pagemap")
    assert ring >= 0, "no ring"


def leave_newer_calls_to_the_library():
    thread = threading.Thread(target=lambda: None)
    thread.start()
    thread.join()
    assert os.access("/", os.R_OK, effective_ids=True)
    assert not os.access("/none", os.F_OK, effective_ids=True)
    assert LIBC.syscall(439, -100, b"/", 0, 0) == 0  # faccessat2


def insist_on_newer_calls():
    rseq, clone3, fchmodat2, unshare = 334, 435, 452, 272
    print(*(LIBC.syscall(call, 0, 0, 0, 0) for call in (rseq, clone3, fchmodat2, unshare)))


def serve():
    listener = socket.create_server(("", 80))
    connection, peer = listener.accept()
    connection.send(peer[0].encode())
    input()


def connect():
    connection = socket.create_connection(("127.0.1.2", 80))
    print(connection.recv(99))
    print(connection.recv(99))


globals()[sys.argv[1]](*sys.argv[2:])
