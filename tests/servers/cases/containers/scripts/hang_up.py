"""Closes each connection first, which leaves it in TIME_WAIT. It binds its port without SO_REUSEADDR."""
import socket

listener = socket.socket()
listener.bind(("", 80))
listener.listen()
while True:
    listener.accept()[0].close()
