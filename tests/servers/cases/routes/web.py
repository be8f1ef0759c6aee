"""Responds with 500 to a checkout, and with 200 to any other request."""
import socket

listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as peer:
        try:
            peer.sendall(b"HTTP/1.1 %d X\r\n\r\n" % (500 if b"checkout" in peer.recv(99) else 200))
        except OSError:
            pass
