"""A broadcast node that forwards each value only once, so a partition loses it."""
import json
import sys

seen, others = set(), []
for line in sys.stdin:
    m = json.loads(line)
    body, extra = m["body"], {}

    def send(to, **fields):
        print(json.dumps({"src": m["dest"], "dest": to, "body": fields}), flush=True)

    if body["type"] == "init":
        others = [n for n in body["node_ids"] if n != m["dest"]]
    if "message" in body:
        seen.add(body["message"])
    for n in others if body["type"] == "broadcast" else []:
        send(n, type="gossip", message=body["message"])
    if body["type"] == "read":
        extra = {"messages": sorted(seen)}
    if "msg_id" in body:
        send(m["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **extra)
