"""Sends the head of a request, its body and further bytes separately."""
import socket
import time

time.sleep(4)
api = socket.create_connection(("api", 80))
for part in b"POST /pay HTTP/1.1\r\nContent-Length: 9\r\n\r\n", b"the whole", b" and more":
    api.sendall(part)
    time.sleep(0.1)
