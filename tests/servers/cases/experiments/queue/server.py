"""A slow queue for one client. A line with an item enqueues it, and an empty line dequeues."""
import socket
import time

stream = socket.create_server(("", 7000)).accept()[0].makefile("rw")
items = []
for line in stream:
    items += line.split()
    time.sleep(0.1)
    print("" if line.strip() or not items else items.pop(0), file=stream, flush=True)
