"""The adapter of log.py. With BUG=picky it reports a violation, and with BUG=text a malformed revision."""
import json
import os
import socket

from seedbed_adapter import Violation, serve

BUG = os.environ.get("BUG")


class Client:
    def __init__(self, node):
        self.file = socket.create_connection((node, 7000)).makefile("rw")

    def call(self, *request):
        print(json.dumps(request), file=self.file, flush=True)
        return json.loads(self.file.readline())

    def put(self, value):
        revision = self.call("put", value)
        if BUG == "picky" and revision > 3:
            raise Violation("revisions stay small", f"got {revision}")
        return "first" if BUG == "text" else revision

    def delete(self):
        return self.call("put", None)

    def watch(self, after):
        return self.call("watch", after)

    def close(self):
        self.file.close()


serve(Client, errors=(ValueError,))
