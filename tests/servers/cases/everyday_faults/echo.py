"""An echo server and its clients, which print their errors. The argument is `server`, `busy` or `idle`."""
import _thread
import socket
import sys
import time


def echo(peer):
    try:
        while data := peer.recv(99):
            peer.sendall(data)
    except OSError as error:
        print(type(error).__name__)


def serve():
    listener = socket.create_server(("", 7))
    while True:
        _thread.start_new_thread(echo, (listener.accept()[0],))


def ping(is_idle):
    """A busy client sends ten lines per second. An idle one sends one, and then waits for the server."""
    while True:
        try:
            with socket.create_connection((b"db", 7)) as peer:
                print("connected")
                while peer.send(b"ping\n") and peer.recv(9):
                    while is_idle:
                        assert peer.recv(9), "the server has closed the connection"
                    time.sleep(0.1)
        except OSError as error:
            print(type(error).__name__)


if sys.argv[1] == "server":
    serve()
else:
    ping(is_idle=sys.argv[1] == "idle")
