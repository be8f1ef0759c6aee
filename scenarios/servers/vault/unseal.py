"""Unseals this node. At the first boot, n1 initializes Vault and hands out the key on port 7000."""
import json
import os
import socket
import time
import urllib.request
from pathlib import Path
from typing import Callable, TypeVar

T = TypeVar("T")
NODE = os.environ["NODE"]
KEYS = Path("/data/keys.json")


def post(path: str, body: object, token: str = "") -> bytes:
    url = f"http://{NODE}:8200/v1/{path}"
    request = urllib.request.Request(url, json.dumps(body).encode(), {"X-Vault-Token": token})
    return bytes(urllib.request.urlopen(request).read())


def retry(step: Callable[[], T]) -> T:
    while True:
        try:
            return step()
        except OSError:
            time.sleep(0.5)


initializes = NODE == "n1" and not KEYS.exists()
if initializes:
    KEYS.write_bytes(retry(lambda: post("sys/init", {"secret_shares": 1, "secret_threshold": 1})))
elif not KEYS.exists():
    KEYS.write_bytes(retry(lambda: socket.create_connection(("n1", 7000)).makefile("rb").read()))
keys = json.loads(KEYS.read_bytes())
while json.loads(retry(lambda: post("sys/unseal", {"key": keys["keys"][0]})))["sealed"]:
    time.sleep(0.5)
if initializes:
    root = keys["root_token"]
    # By default, a node that has joined waits for 10 s before it may vote.
    retry(lambda: post("sys/storage/raft/autopilot/configuration", {"server_stabilization_time": "1s"}, root))
    retry(lambda: post("sys/mounts/kv", {"type": "kv"}, root))
    retry(lambda: post("auth/token/create", {"id": "test"}, root))
    with socket.create_server((NODE, 7000)) as listener:
        while True:
            with listener.accept()[0] as peer:
                peer.sendall(KEYS.read_bytes())
