import json
import socket

from seedbed_adapter import serve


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
        return self.call("read", key)

    def write(self, key, value):
        self.call("write", key, value)

    def cas(self, key, expected, value):
        return self.call("cas", key, expected, value)

    def close(self):
        self.file.close()


serve(Client)
