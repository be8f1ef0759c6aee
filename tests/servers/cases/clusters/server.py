"""A replicated set. An add needs a majority, a read is local, and the members pull from each other.

It is correct unless BUG names a mistake, or an argument does:

hollow    After a restart, a server passes its clients on to another, and takes no part itself.
stuck     After a restart, a server serves what it has, but learns nothing more from the others.
deaf      n3 ignores every change of the members.
shallow   A server that is added never fetches the elements from before its time.
"""
import json
import os
import socket
import socketserver
import sys
import threading
import time

ME, BUG = os.environ["NODE"], [os.environ.get("BUG"), *sys.argv[1:]]
RESTARTED = os.path.exists("state")
state = {"elements": [], "epoch": 0, "members": os.environ["NODES"].split()}
if RESTARTED:
    state = json.load(open("state"))
lock = threading.Lock()


def merge(other):
    with lock:
        before = dict(state)
        state["elements"] = sorted({*state["elements"], *other["elements"]})
        if other.get("epoch", 0) > state["epoch"] and not ("deaf" in BUG and ME == "n3"):
            state.update(epoch=other["epoch"], members=other["members"])
        if state != before or not os.path.exists("state"):
            with open("new", "w") as file:
                json.dump(state, file), file.flush(), os.fsync(file.fileno())
            os.rename("new", "state"), os.fsync(folder)


def call(peer, *request):
    try:
        with socket.create_connection((peer, 7000), timeout=0.2) as link, link.makefile("rw") as file:
            print(json.dumps(request), file=file, flush=True)
            return json.loads(file.readline())
    except (OSError, ValueError):
        return None


def spread(change):
    merge(change)
    members = state["members"]
    copies = sum(peer == ME or call(peer, "merge", change) is not None for peer in members)
    return True if copies * 2 > len(members) else None


def respond(verb, value=None):
    if "hollow" in BUG and RESTARTED:
        peers = [peer for peer in state["members"] if peer != ME and verb in ("add", "read")]
        return next((reply for peer in peers if (reply := call(peer, verb, value)) is not None), None)
    if verb == "add":
        return spread({"elements": [value]})
    if verb in ("join", "leave"):
        members = {*state["members"], value} if verb == "join" else {*state["members"]} - {value}
        return spread({"elements": [], "epoch": state["epoch"] + 1, "members": sorted(members)})
    if verb == "merge":
        return "stuck" in BUG and RESTARTED or merge(value) or True
    return {"read": state["elements"], "view": state["members"], "pull": state}[verb]


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            self.wfile.write(json.dumps(respond(*json.loads(line))).encode() + b"\n")


folder = os.open(".", os.O_RDONLY)
merge(state)
socketserver.ThreadingTCPServer.allow_reuse_address = socketserver.ThreadingTCPServer.daemon_threads = True
server = socketserver.ThreadingTCPServer((os.environ["ADDRESS"], 7000), Handler)
threading.Thread(target=server.serve_forever, args=(9,), daemon=True).start()
while True:
    time.sleep(float(os.environ.get("PULL", 0.5)))
    for peer in sorted({*state["members"], *os.environ.get("MEMBERS", "").split()} - {ME}):
        if not (RESTARTED and {"hollow", "stuck"} & {*BUG}) and (other := call(peer, "pull")):
            merge({**other, "elements": []} if "shallow" in BUG and os.environ.get("ADDED") else other)
