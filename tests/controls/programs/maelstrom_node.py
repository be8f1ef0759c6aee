"""The control system as a Maelstrom program: maelstrom_node.py WORKLOAD DEFECT"""
import sys

import lean_json as json
from node import NOT_DONE, Node
from services import error


def send(node, destination, body):
    print(json.dumps({"src": node.name, "dest": destination, "body": body}), flush=True)


def reply(node, client, request, response):
    send(node, client, {**response, "in_reply_to": request["msg_id"]})


def execute(node, client, request):
    if node.refuses(request):
        return error(NOT_DONE)
    return node.execute(f"{client} {request['msg_id']}", request)


def handle(node, sender, body):
    if body["type"] in ("init", "topology"):
        reply(node, sender, body, {"type": body["type"] + "_ok"})
    elif node.ignores(body):
        pass
    elif body["type"] == "forward":
        response = execute(node, body["client"], body["request"])
        send(node, sender, {**body, "type": "relay", "response": response})
    elif body["type"] == "relay":
        reply(node, body["client"], body["request"], body["response"])
    elif node.name == node.primary or node.refuses(body):
        reply(node, sender, body, execute(node, sender, body))
    else:
        send(node, node.primary, {"type": "forward", "client": sender, "request": body})


def main(workload, defect):
    node = None
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        if body["type"] == "init":
            node = Node(workload, defect, body["node_id"], body["node_ids"])
        if node is not None and node.can_start:
            handle(node, message["src"], body)


if __name__ == "__main__":
    main(*sys.argv[1:])
