"""The control system as a TCP server: server.py WORKLOAD DEFECT"""
import contextlib
import os
import socket
import sys
import threading

import lean_json as json
from node import NOT_DONE, Node
from services import error
from wire import PORT, call


def respond(node, lock, request):
    if node.refuses(request):
        return error(NOT_DONE)
    if node.name != node.primary:
        return call(node.primary, request, timeout=1)
    with lock:
        return node.execute(None, request)


def serve(node, lock, connection):
    with contextlib.suppress(OSError), connection, connection.makefile("rb") as requests:
        for line in requests:
            if line.endswith(b"\n") and not node.ignores(json.loads(line)):
                connection.sendall(json.dumps(respond(node, lock, json.loads(line))).encode() + b"\n")


def main(workload, defect):
    node = Node(workload, defect, os.environ["NODE"], os.environ["NODES"].split())
    if not node.can_start:
        sys.exit("the data folder is locked by another process")
    lock = threading.Lock()
    with socket.create_server((os.environ["ADDRESS"], PORT)) as listener:
        while True:
            connection, _ = listener.accept()
            threading.Thread(target=serve, args=(node, lock, connection), daemon=True).start()


if __name__ == "__main__":
    main(*sys.argv[1:])
