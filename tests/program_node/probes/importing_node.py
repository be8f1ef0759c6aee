"""An echo node that imports ../lib/module.py, and truncates the file that its argument names."""
import importlib
import json
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))) + "/lib")
module = importlib.import_module("module")
print(module.name, os.listdir("."), file=sys.stderr)
if len(sys.argv) > 1:
    open(sys.argv[1], "w").close()
for line in sys.stdin:
    m = json.loads(line)
    body = {**m["body"], "type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
