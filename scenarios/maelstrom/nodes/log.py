#!/usr/bin/env python3
"""A partitioned log. One node stores it, and the others forward requests to that node."""
from node import Json, Node

node = Node()
partitions: dict[str, list[int]] = {}
committed: dict[str, int] = {}


def do(body: Json) -> Json:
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
def handle(message: Json) -> None:
    body = message["body"]
    keeper = min([node.id, *node.others])
    if node.id == keeper:
        return node.reply(message, do(body))

    def answer(reply: Json) -> None:
        node.reply(message, {k: v for k, v in reply.items() if k not in ("msg_id", "in_reply_to")})

    node.ask(keeper, {k: v for k, v in body.items() if k != "msg_id"}, answer)


node.run()
