"""An echo and list-append server, and with the argument `client` its adapter.

The server named in VICTIM has the problem named in TROUBLE.
"""
import contextlib
import json
import os
import select
import signal
import socket
import sys
import time

TROUBLE = os.environ.get("TROUBLE") if os.environ["NODE"] == os.environ.get("VICTIM", "n1") else None
PORT = 7000


def run_adapter():
    for line in sys.stdin:
        request = json.loads(line)
        try:
            with socket.create_connection((request["dest"], PORT), timeout=0.3) as link:
                link.sendall(json.dumps(request["body"]).encode() + b"\n")
                body = json.loads(link.makefile().readline())
        except (OSError, ValueError) as error:
            print("failed:", type(error).__name__, file=sys.stderr, flush=True)
            body = {"type": "error", "code": 13}
        print(json.dumps({"body": body | {"in_reply_to": request["body"]["msg_id"]}}), flush=True)


def execute(body, lists, log):
    if body["type"] == "echo":
        return {"type": "echo_ok", "echo": body["echo"]}
    for step in body["txn"]:
        if step[0] == "r":
            step[2] = list(lists.get(step[1], []))
        else:
            lists.setdefault(step[1], []).append(step[2])
    print(json.dumps(list(lists.items())), file=log, flush=True)
    if TROUBLE != "no-sync" or time.monotonic() - STARTED < 1.5:
        os.fsync(log.fileno())
    return {"type": "txn_ok", "txn": body["txn"]}


def misbehave_once():
    if TROUBLE and TROUBLE.startswith("SIG"):
        print("about to die", flush=True)
        if "WRITES" in os.environ:
            with contextlib.suppress(OSError), open("state", "wb", buffering=0) as state:
                state.write(b"last")
        os.kill(os.getpid(), getattr(signal, TROUBLE))
    if TROUBLE == "exit":
        sys.exit("the balance is negative")


def run_server():
    has_restarted = os.path.exists("log")
    with open("log", "a+") as log:
        os.fsync(log.fileno())
        log.seek(0)
        lists = dict(json.loads((["[]"] + log.readlines())[-1]))
        if has_restarted and TROUBLE == "no-restart":
            sys.exit("the data directory is corrupt")
        if TROUBLE == "never-listens" or (has_restarted and TROUBLE == "hangs"):
            time.sleep(1000)
        listener = socket.create_server((os.environ["ADDRESS"], PORT))
        for count in range(10**6):
            if count > 0 and TROUBLE == "hangs-when-idle" and not select.select([listener], [], [], 1.5)[0]:
                time.sleep(1000)
            with listener.accept()[0] as link:
                body = json.loads(link.makefile().readline() or "null")
                if count == 5 and not has_restarted:
                    misbehave_once()
                if TROUBLE == "refuses" or (count > 5 and TROUBLE == "stops"):
                    link.sendall(b'{"type": "error", "code": 11}\n')
                elif body is not None:
                    link.sendall(json.dumps(execute(body, lists, log)).encode() + b"\n")


STARTED = time.monotonic()
run_adapter() if sys.argv[1:] == ["client"] else run_server()
