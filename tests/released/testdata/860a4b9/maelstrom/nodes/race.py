#!/usr/bin/env python3
"""Ids from a count in a file, a thread for each request. Two of them may read the same count."""
import os
import threading

from node import Node

node = Node()


def generate(message):
    with open("count") as file:
        number = int(file.read() or 0)
    with open("count", "w") as file:
        file.write(str(number + 1))
    with node.lock:
        node.reply(message, {"type": "generate_ok", "id": f"{node.id}-{number}"})


@node.on("generate")
def start(message):
    threading.Thread(target=generate, args=(message,)).start()


if not os.path.exists("count"):
    open("count", "w").close()
node.run()
