"""Logs which node it should call, and responds by itself."""
import sys

from seedbed_adapter import serve


class Client:
    def __init__(self, node):
        print("calls", node, file=sys.stderr)

    def echo(self, echo):
        return echo

    def close(self):
        pass


serve(Client)
