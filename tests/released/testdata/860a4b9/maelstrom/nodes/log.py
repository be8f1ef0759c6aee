#!/usr/bin/env python3
"""A log in partitions. One node has it all, and the others pass requests on to it."""
from node import Node

node = Node()
partitions = {}
committed = {}


def do(body):
    kind = body["type"]
    if kind == "send":
        log = partitions.setdefault(body["key"], [])
        log.append(body["msg"])
        return {"type": "send_ok", "offset": len(log) - 1}
    if kind == "poll":
        return {"type": "poll_ok",
                "msgs": {key: [[i, m] for i, m in enumerate(partitions.get(key, []))][offset:]
                         for key, offset in body["offsets"].items()}}
    if kind == "commit_offsets":
        committed.update(body["offsets"])
        return {"type": "commit_offsets_ok"}
    return {"type": "list_committed_offsets_ok",
            "offsets": {key: committed[key] for key in body["keys"] if key in committed}}


@node.on("send")
@node.on("poll")
@node.on("commit_offsets")
@node.on("list_committed_offsets")
def handle(message):
    body = message["body"]
    if node.id == "n1":
        return node.reply(message, do(body))

    def answer(reply):
        node.reply(message, {k: v for k, v in reply.items() if k not in ("msg_id", "in_reply_to")})

    node.ask("n1", {k: v for k, v in body.items() if k != "msg_id"}, answer)


node.run()
