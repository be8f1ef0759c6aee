"""Responds with the id of the request's envelope, and calls a service every 100 ms."""
import json
import os
import select

pending, me = b"", None


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


while True:
    if not select.select([0], [], [], 0.1)[0]:
        if me:
            send("lin-tso", type="ts", msg_id=1)
        continue
    *lines, pending = (pending + os.read(0, 65536)).split(b"\n")
    for message in map(json.loads, lines):
        body, me = message["body"], message["dest"]
        if body["type"] == "init":
            send(message["src"], type="init_ok", in_reply_to=body["msg_id"])
        if body["type"] == "generate":
            send(message["src"], type="generate_ok", id=message["id"], in_reply_to=body["msg_id"])
