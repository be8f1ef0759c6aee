#!/usr/bin/python3
"""Every package whose publication was acknowledged can be downloaded."""
import http.client
import os
import sys

server = http.client.HTTPConnection("registry", 4873, timeout=30)
for number in open(os.environ["SHARED"] + "/accepted").read().split():
    for path in (f"/p{number}", f"/p{number}/-/p{number}-1.0.0.tgz"):
        server.request("GET", path)
        reply = server.getresponse()
        body = reply.read()
        if reply.status != 200 or path.endswith("tgz") and body != b"hello":
            sys.exit(f"p{number} was published, but {path} gives {reply.status} {body[:80]!r}")
