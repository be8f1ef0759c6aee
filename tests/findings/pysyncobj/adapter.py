import json
import socket

from seedbed_adapter import padded, serve, unpadded


class Client:
    def __init__(self, node):
        self.file = socket.create_connection((node, 7000)).makefile("rw")

    def call(self, *request):
        print(json.dumps(request), file=self.file, flush=True)
        reply = json.loads(self.file.readline() or '{"error": "closed"}')
        if "error" in reply:
            raise OSError(reply["error"])
        return reply["value"]

    def read(self, key):
        value = self.call("read", key)
        return value and unpadded(value)

    def write(self, key, value):
        self.call("write", key, padded(value))

    def cas(self, key, expected, value):
        return self.call("cas", key, expected and padded(expected), padded(value))

    def close(self):
        self.file.close()


serve(Client)
