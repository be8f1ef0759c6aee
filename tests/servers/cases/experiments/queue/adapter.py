import socket

import seedbed_adapter


class Client:
    def __init__(self, node):
        self.stream = socket.create_connection((node, 7000)).makefile("rw")

    def call(self, word):
        print(word, file=self.stream, flush=True)
        return self.stream.readline().strip()

    def enqueue(self, item):
        self.call(item)

    def dequeue(self):
        return int(item) if (item := self.call("")) else None


seedbed_adapter.serve(Client)
