"""Computes for each request, in a thread of its own."""
import random
import socket
import threading
import time


def serve(client):
    with client, client.makefile() as lines:
        while lines.readline().strip():
            pass
        print(sum(i * 1.5 % 7.25 for i in range(200_000)), random.random(), time.time_ns(), flush=True)
        client.sendall(b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n")


listener = socket.create_server(("", 8080))
while True:
    threading.Thread(target=serve, args=[listener.accept()[0]]).start()
