#!/usr/bin/env python3
"""Forwards each new value to its neighbours once, so a partition loses values permanently."""
import sys

from node import Json, Node

node = Node()
neighbours: list[str] = []
values: set[int] = set()


@node.on("topology")
def topology(message: Json) -> None:
    neighbours[:] = message["body"]["topology"].get(node.id, [])
    print(f"{node.id} has the neighbours {' '.join(neighbours)}", file=sys.stderr)
    node.reply(message, {"type": "topology_ok"})


@node.on("forward")
def forward(message: Json) -> None:
    value = message["body"]["message"]
    if value in values:
        return
    values.add(value)
    for neighbour in neighbours:
        if neighbour != message["src"]:
            node.send(neighbour, {"type": "forward", "message": value})


@node.on("broadcast")
def broadcast(message: Json) -> None:
    forward(message)
    node.reply(message, {"type": "broadcast_ok"})


@node.on("read")
def read(message: Json) -> None:
    node.reply(message, {"type": "read_ok", "messages": sorted(values)})


node.run()
