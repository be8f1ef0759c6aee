"""Listens on the port that the argument names."""
import socket
import sys
import time

listener = socket.create_server(("", int(sys.argv[1])))
time.sleep(999)
