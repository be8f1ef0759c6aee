import json
import socket

from seedbed_adapter import serve


class Client:
    def __init__(self, node):
        self.stream = socket.create_connection((node, 7000)).makefile("rw")

    def call(self, *request):
        print(json.dumps(request), file=self.stream, flush=True)
        if (reply := json.loads(self.stream.readline() or "null")) is None:
            raise OSError("no majority")
        return reply

    def add(self, element):
        self.call("add", element)

    def read(self):
        return self.call("read")

    def close(self):
        self.stream.close()


serve(Client, errors=(ValueError,))
