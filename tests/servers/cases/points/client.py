"""Passes the operations of the workload `set` to set.py."""
import json
import socket
import sys

for line in sys.stdin:
    body = json.loads(line)["body"]
    try:
        with socket.create_connection(("n1", 7000), 1) as peer:
            peer.sendall(f"{body.get('element', '')}\n".encode())
            value, result = json.load(peer.makefile()), {"type": body["type"] + "_ok"}
            if body["type"] == "read":
                result["value"] = value
    except (OSError, ValueError):
        result = {"type": "error", "code": 13}
    print(json.dumps({"body": {**result, "in_reply_to": body["msg_id"]}}), flush=True)
