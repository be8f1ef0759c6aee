"""The adapter of store.py. It forwards each call to the function of the same name."""
import json
import socket

from seedbed_adapter import Compacted, serve


class Client:
    def __init__(self, node):
        self.file = socket.create_connection((node, 7000)).makefile("rw")

    def __getattr__(self, name):
        def call(*arguments):
            print(json.dumps([name, *arguments]), file=self.file, flush=True)
            result = json.loads(self.file.readline())
            if name == "watch" and isinstance(result, int):
                raise Compacted(result)
            return result
        return call

    def close(self):
        self.file.close()


serve(Client, errors=(ValueError,))
