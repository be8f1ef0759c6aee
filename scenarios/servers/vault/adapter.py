"""Registers in version 1 of Vault's kv engine. A standby forwards requests to the active node."""
import http.client
import json
from typing import Any

from seedbed_adapter import serve

NO_SUCH_KEY = b'{"errors":[]}'


class Client:
    def __init__(self, node: str) -> None:
        self.http = http.client.HTTPConnection(node, 8200)
        self.http.connect()

    def call(self, method: str, key: int, body: bytes | None = None) -> Any:
        self.http.request(method, f"/v1/kv/{key}", body, {"X-Vault-Token": "test"})
        response = self.http.getresponse()
        text = response.read().strip()
        if response.status not in (200, 204) and (method, text) != ("GET", NO_SUCH_KEY):
            raise http.client.HTTPException(text)
        return json.loads(text)["data"]["value"] if response.status == 200 else None

    def read(self, key: int) -> Any:
        return self.call("GET", key)

    def write(self, key: int, value: int | None) -> None:
        self.call("PUT", key, json.dumps({"value": value}).encode())

    def close(self) -> None:
        self.http.close()


serve(Client, errors=(http.client.HTTPException,))
