"""One server for all of Maelstrom's other workloads, and with the argument `client` its adapter."""
import json
import os
import socket
import sys

elements, lists, committed = [], {}, {}


def execute(body):
    kind = body["type"]
    if kind == "echo":
        return {"echo": body["echo"]}
    if kind == "generate":
        elements.append(0)
        return {"id": len(elements)}
    if kind in ("add", "broadcast"):
        elements.append(body.get("element", body.get("delta", body.get("message"))))
    if kind == "read":
        if os.environ["KIND"] == "broadcast":
            return {"messages": elements}
        return {"value": sum(elements) if os.environ["KIND"] == "counter" else elements}
    if kind == "txn":
        for operation in body["txn"]:
            items = lists.setdefault(operation[1], [])
            if operation[0] == "r":
                operation[2] = list(items)
            else:
                items.append(operation[2])
        return {"txn": body["txn"]}
    if kind == "send":
        items = lists.setdefault(body["key"], [])
        items.append([len(items), body["msg"]])
        return {"offset": len(items) - 1}
    if kind == "poll":
        return {"msgs": {key: lists.get(key, [])[at:] for key, at in body["offsets"].items()}}
    if kind == "commit_offsets":
        committed.update(body["offsets"])
    return {"offsets": committed} if kind == "list_committed_offsets" else {}


link = socket.socket(type=socket.SOCK_DGRAM)
if sys.argv[1:] == ["client"]:
    reads = 0
    for line in sys.stdin:
        request = json.loads(line)
        body = request["body"]
        link.sendto(json.dumps(body).encode(), (request["dest"], 7000))
        answer = json.loads(link.recv(65536))
        reads += body["type"] == "read"
        if body["type"] == "read" and reads % 3 != 0:  # Final reads must outlast failures.
            answer = {"type": "error"}
        print(json.dumps({"body": answer | {"in_reply_to": body["msg_id"]}}), flush=True)
else:
    link.bind(("", 7000))
    while True:
        text, peer = link.recvfrom(65536)
        body = json.loads(text)
        link.sendto(json.dumps({"type": body["type"] + "_ok"} | execute(body)).encode(), peer)
