"""Registers in Consul's key-value store. READS is the consistency mode: consistent or stale."""
import base64
import http.client
import json
import os
from typing import Any

from seedbed_adapter import Refused, serve

READS = os.environ["READS"]


class Client:
    def __init__(self, node: str) -> None:
        self.http = http.client.HTTPConnection(node, 8500)
        self.http.connect()

    def call(self, method: str, path: str, body: bytes | None = None) -> Any:
        self.http.request(method, f"/v1/kv/{path}", body)
        response = self.http.getresponse()
        text = response.read()
        if response.status not in (200, 404):
            raise http.client.HTTPException(text)
        return json.loads(text) if response.status == 200 else None

    def get(self, key: int) -> tuple[int | None, int]:
        """Returns the value and its version."""
        found = self.call("GET", f"{key}?{READS}")
        if found is None:
            return None, 0
        return json.loads(base64.b64decode(found[0]["Value"])), found[0]["ModifyIndex"]

    def read(self, key: int) -> int | None:
        return self.get(key)[0]

    def write(self, key: int, value: int | None) -> None:
        self.call("PUT", str(key), json.dumps(value).encode())

    def cas(self, key: int, expected: int | None, value: int) -> bool:
        found, version = self.get(key)
        if found == expected and not self.call("PUT", f"{key}?cas={version}", json.dumps(value).encode()):
            raise Refused("another client has changed the key")
        return found == expected

    def close(self) -> None:
        self.http.close()


serve(Client, errors=(http.client.HTTPException,))
