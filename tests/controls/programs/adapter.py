"""The adapter of the TCP server, which passes each request on as it is."""
import sys

import lean_json as json
from wire import call

if __name__ == "__main__":
    for line in sys.stdin:
        message = json.loads(line)
        response = call(message["dest"], {**message["body"], "client": message["src"]}, timeout=2)
        print(json.dumps({"body": {**response, "in_reply_to": message["body"]["msg_id"]}}), flush=True)
