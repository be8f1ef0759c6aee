"""Waits for a connection, with a timeout of seven seconds."""
import select
import socket

while True:
    select.select([socket.create_server(("", 0))], [], [], 7)
