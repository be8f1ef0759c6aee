"""The probes of program_test.cpp. Large modules are imported only by the probe that needs them."""
import os
import sys
import time


def sleep_for_an_hour():
    before = time.monotonic()
    time.sleep(3600)
    print(round(time.monotonic() - before))
    input()


def use_randomness():
    """Covers a program's sources of randomness, and the order of its threads."""
    import random
    import secrets
    import threading
    import uuid

    done = []
    threads = [threading.Thread(target=lambda i=i: (time.sleep(random.random()), done.append(i)))
               for i in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    print(done, random.random(), secrets.token_hex(4), uuid.uuid1(), uuid.uuid4(), hash("a"),
          time.time_ns(), os.getpid(), list({"a", "b", "c"}), id(done))
    input()


def sync_twice():
    with open("file", "w") as file:
        file.write("x")
        file.flush()
        os.fsync(file)
        print("synced")
        try:
            os.fsync(file)
        except OSError as error:
            print(error.strerror)
    input()


def compute():
    rounds = 0
    while True:
        rounds += 1


def spin():
    while True:
        pass


def poll_a_file():
    input()
    while True:
        try:
            open("ready")
        except OSError:
            pass


def allocate():
    blocks = []
    while True:
        blocks.append(bytearray(1 << 20))


def fork():
    for _ in range(100):
        if os.fork() == 0:
            time.sleep(1000)


def connect(port):
    import socket

    try:
        socket.create_connection(("127.0.0.1", int(port)))
    except OSError as error:
        print(error.strerror)
    own = socket.create_server(("127.0.0.1", 0))
    socket.create_connection(own.getsockname())
    print("to itself")
    input()


globals()[sys.argv[1]](*sys.argv[2:])
