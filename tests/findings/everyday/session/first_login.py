#!/usr/bin/env python3
import os
import re
import socket


s = socket.create_connection(("api", 8080))
s.sendall(b"POST /login HTTP/1.0\r\n\r\n")
open(os.environ["SHARED"] + "/cookie", "w").write(
    "Cookie: " + re.search(r"connect.sid=[^;]*", s.makefile().read())[0] + "\n"
)
