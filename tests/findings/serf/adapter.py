"""Each agent keeps its share of a counter in a tag. A read sums the tags of the members that are alive."""
import socket

import msgpack
from seedbed_adapter import NAME, serve


class Client:
    def __init__(self, node):
        self.node, self.socket = node, socket.create_connection((node, 7373))
        self.replies = msgpack.Unpacker(self.socket.makefile("rb", 0), unicode_errors="replace")
        self.call("handshake", {"Version": 1})

    def call(self, command, *body):
        self.socket.sendall(b"".join(map(msgpack.packb, ({"Command": command, "Seq": 1}, *body))))
        if error := self.replies.unpack()["Error"]:
            raise OSError(error)

    def members(self):
        self.call("members")
        return {m["Name"]: m["Tags"] for m in self.replies.unpack()["Members"] if m["Status"] == "alive"}

    def add(self, delta):
        self.call("tags", {"Tags": {NAME: str(int(self.members()[self.node].get(NAME, 0)) + delta)}})

    def read(self):
        return sum(int(share) for tags in self.members().values() for share in tags.values())

    def close(self):
        self.socket.close()


serve(Client, errors=(msgpack.OutOfData, KeyError))
