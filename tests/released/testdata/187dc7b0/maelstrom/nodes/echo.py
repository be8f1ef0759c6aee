#!/usr/bin/env python3
from node import Json, Node

node = Node()


@node.on("echo")
def echo(message: Json) -> None:
    node.reply(message, {"type": "echo_ok", "echo": message["body"]["echo"]})


node.run()
