#!/usr/bin/env python3
"""An echo node that logs each request."""
import json
import sys

for line in sys.stdin:
    m = json.loads(line)
    body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
    if "echo" in m["body"]:
        body["echo"] = m["body"]["echo"]
    print("handled", file=sys.stderr, flush=True)
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
