#!/usr/bin/env python3
"""A node for unique IDs that refuses every fourth request."""
import json
import sys

for count, line in enumerate(sys.stdin):
    m = json.loads(line)
    body = {"type": "init_ok"} if count == 0 else {"type": "generate_ok", "id": count}
    if count % 4 == 3:
        body = {"type": "error", "code": 11, "text": "busy"}
    body["in_reply_to"] = m["body"]["msg_id"]
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
