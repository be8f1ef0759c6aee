#!/usr/bin/env python3
"""A node for Maelstrom's workload `echo`. Given an argument, it echoes that instead of the request."""
import json
import sys

for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    response = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "echo":
        response["echo"] = sys.argv[1] if sys.argv[1:] else request["echo"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": response}), flush=True)
