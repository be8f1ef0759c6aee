#!/usr/bin/env python3
"""Requests the pages of $USERS users, whose names are aa, ab and so on, and then the path $LAST."""
import os
import socket
import time

names = [chr(ord("a") + i // 26) + chr(ord("a") + i % 26) for i in range(int(os.environ["USERS"]))]
for path in [f"/users/{name}" for name in names] + [os.environ["LAST"]]:
    with socket.create_connection(("web", 80)) as peer:
        peer.sendall(f"GET {path} HTTP/1.1\r\n\r\n".encode())
        peer.recv(99)
        time.sleep(0.1)
