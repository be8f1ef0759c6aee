"""A set in Mnesia, through the line protocol of node.escript."""
import json
import socket

from seedbed_adapter import serve


class Client:
    def __init__(self, node: str) -> None:
        self.file = socket.create_connection((node, 7000)).makefile("rw")

    def call(self, request: str) -> list[int]:
        print(request, file=self.file, flush=True)
        line = self.file.readline()
        if not line.endswith("\n"):
            raise EOFError("the server closed the connection")
        return sorted(json.loads(line))

    def add(self, element: int) -> None:
        self.call(str(element))

    def read(self) -> list[int]:
        return self.call("read")

    def close(self) -> None:
        self.file.close()


serve(Client)
