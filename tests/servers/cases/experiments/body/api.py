"""Prints the last line that each connection has carried."""
import socket

server = socket.create_server(("", 80))
while True:
    with server.accept()[0].makefile() as request:
        print(request.read().split("\n")[-1], flush=True)
