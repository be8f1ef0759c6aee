"""A set behind host.mjs."""
import json
import socket

from seedbed_adapter import serve


class Client:
    def __init__(self, node):
        self.stream = socket.create_connection((node, 7000)).makefile("rw")

    def call(self, *request):
        print(json.dumps(request), file=self.stream, flush=True)
        line = self.stream.readline()
        if not line.endswith("\n"):
            raise EOFError("the server closed the connection")
        return json.loads(line)

    def add(self, n):
        self.call("add", n)

    def read(self):
        return sorted(self.call("read"))

    def close(self):
        self.stream.close()


serve(Client)
