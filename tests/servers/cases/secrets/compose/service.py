"""Logs and serves its variables, and then aborts unless FIXED is set."""
import os
import socket
import time

words = " ".join(os.environ[name] for name in ("FROM_FILE", "FROM_SHELL", "PORT", "STAGE"))
listener = socket.create_server(("", int(os.environ["PORT"])))
began = time.monotonic()
while "FIXED" in os.environ or time.monotonic() < began + 3:
    connection = listener.accept()[0]
    connection.recv(4096)
    os.write(2, f"using {words}\n".encode())
    connection.sendall(f"HTTP/1.0 200 {words}\r\nContent-Length: {len(words)}\r\n\r\n{words}".encode())
    connection.close()
os.abort()
