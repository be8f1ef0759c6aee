"""A server with a lock and a history of changes. BUG names its defect."""
import json
import os
import socket
import threading

BUG = os.environ.get("BUG")
mutex = threading.Lock()
state = dict(token=0, owner=None, events=[], oldest=1)
if os.path.exists("state"):
    with open("state") as saved:
        state = json.load(saved)
    if BUG == "loses-key":
        state["oldest"] = len(state["events"]) + 1


def acquire():
    if state["owner"] and BUG != "no-exclusion":
        return None
    state["token"] = state["owner"] = state["token"] + 1
    return state["token"]


def release(token):
    is_held = token is not None and token == state["owner"]
    if is_held or BUG == "anyone-releases":
        state["owner"] = None
    return is_held


def put(value):
    state["events"].append([len(state["events"]) + 1, value])
    return len(state["events"])


def delete():
    return put(None)


def watch(after):
    """Returns the later events, or the oldest revision if some of them are gone."""
    return state["events"][after:] if after + 1 >= state["oldest"] else state["oldest"]


def execute(name, *arguments):
    if BUG == "slow":
        for _ in range(20):
            os.sync()
    if BUG == "hangs":
        threading.Event().wait()
    result = globals()[name](*arguments)
    with open("next", "wb", buffering=0) as file:
        file.write(json.dumps(state).encode())
    os.rename("next", "state")
    return result


def serve(peer):
    for line in peer.makefile():
        with mutex:
            result = execute(*json.loads(line))
        peer.sendall(json.dumps(result).encode() + b"\n")


listener = socket.create_server(("", 7000))
while True:
    threading.Thread(target=serve, args=[listener.accept()[0]]).start()
