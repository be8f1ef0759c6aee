"""Rewrites a file in place for each request, and cannot start if that file is empty."""
import os
import socket

count = int(open("count").read()) if os.path.exists("count") else 0
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as peer, peer.makefile() as request:
        while request.readline().strip():
            pass
        with open("count", "w") as file:
            file.write("1")
        peer.sendall(b"HTTP/1.1 204 X\r\n\r\n")
