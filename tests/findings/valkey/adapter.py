"""A set in three keys, one for each shard. An element counts once both copies have it."""
import socket

from seedbed_adapter import serve


def read_reply(file):
    line = file.readline().strip()
    if not line:
        raise EOFError
    if line[0] == "*":
        return [read_reply(file) for _ in range(int(line[1:]))]
    return file.readline().strip() if line[0] == "$" else line


class Client:
    def __init__(self, node):
        self.node, self.files = node, {}

    def call(self, node, command, hops=2):
        if node not in self.files:
            self.files[node] = socket.create_connection((node, 6379)).makefile("rw")
        print(command, file=self.files[node], flush=True)
        reply = read_reply(self.files[node])
        if reply[:6] == "-MOVED" and hops:
            return self.call(reply.split()[2].split(":")[0], command, hops - 1)
        if reply[:1] == "-":
            raise OSError(reply)
        return node, reply

    def add(self, element):
        node, _ = self.call(self.node, f"SADD {'abc'[element % 3]} {element}")
        if self.call(node, "WAITAOF 1 1 800", 0)[1] != [":1", ":1"]:
            raise OSError("not replicated")

    def read(self):
        return [int(e) for key in "abc" for e in self.call(self.node, f"SMEMBERS {key}")[1]]

    def close(self):
        for file in self.files.values():
            file.close()


serve(Client)
