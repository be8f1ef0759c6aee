"""Calls the other server, and prints the address of its own caller and its interfaces."""
import os
import socket
import time

listener = socket.create_server((os.environ["ADDRESS"], 7000))
time.sleep(0.1)
peer = socket.create_connection(("n2" if os.environ["NODE"] == "n1" else "n1", 7000))
print("called by", listener.accept()[1][0], socket.if_nameindex(), flush=True)
time.sleep(99)
