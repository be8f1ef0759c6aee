"""The adapter of store.py. With READS=local, it reads from its own server, not the primary."""
import json
import os
import socket
import sys

links = {}


def ask(server, body):
    try:
        if server not in links:
            links[server] = socket.create_connection((server, 7000), timeout=1).makefile("rw")
    except OSError as error:
        print("connect:", type(error).__name__, file=sys.stderr)
        return {"type": "error", "code": 11}
    try:
        link = links[server]
        words = [body[name] for name in ("type", "key", "value", "from", "to") if name in body]
        print(*words, file=link, flush=True)
        answer = link.readline().strip()
        if not answer:
            raise EOFError
    except (OSError, EOFError) as error:
        print("request:", type(error).__name__, file=sys.stderr)
        del links[server]
        return {"type": "error", "code": 13}
    if answer in ("missing", "mismatch"):
        return {"type": "error", "code": 20 if answer == "missing" else 22}
    return {"type": body["type"] + "_ok"} | ({} if answer == "ok" else {"value": int(answer)})


for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    is_local = body["type"] == "read" and os.environ.get("READS") == "local"
    answer = ask(request["dest"] if is_local else "n1", body)
    print(json.dumps({"body": answer | {"in_reply_to": body["msg_id"]}}), flush=True)
