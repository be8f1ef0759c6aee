"""One node that serves four workloads correctly, except for the flaw that its argument names.

If the argument is a type of request, the node never responds to those.
"""
import itertools
import json
import sys

FLAW = sys.argv[1]
values, log, echoes = {}, {}, itertools.count()


def respond(body):
    kind = body["type"]
    if kind == FLAW:
        return None
    if kind == "echo":
        return None if FLAW == "once" and next(echoes) > 0 else {"echo": body["echo"]}
    if kind == "broadcast":
        values[body["message"]] = 1
        return {"note": 1} if FLAW == "extra" else {}
    if kind == "read":
        return {"value": values.get(body["key"])} if "key" in body else {"messages": list(values)}
    if kind == "write":
        values[body["key"]] = body["value"]
    if kind == "cas":
        if FLAW == "mismatch" or values.get(body["key"]) != body["from"]:
            return {"type": "error", "code": 22}
        values[body["key"]] = body["to"]
    if kind == "send":
        log.setdefault(body["key"], []).append(body["msg"])
        return {"offset": len(log[body["key"]]) - 1}
    if kind == "poll":
        offsets = body["offsets"].items()
        return {"msgs": {key: list(enumerate(log.get(key, [])))[offset:] for key, offset in offsets}}
    return {"offsets": {}} if kind == "list_committed_offsets" else {}


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    if (fields := respond(request)) is not None:
        reply = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"], **fields}
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
