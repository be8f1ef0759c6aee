"""Registers in dqlite, through the HTTP API of dqlite-demo, which has no compare-and-set."""
import http.client
import json
from typing import Any

from seedbed_adapter import serve


class Client:
    def __init__(self, node: str) -> None:
        self.http = http.client.HTTPConnection(node, 8000)
        self.http.connect()

    def call(self, method: str, key: int, body: bytes | None = None) -> str:
        self.http.request(method, f"/{key}", body)
        text = self.http.getresponse().read().decode()
        if "no rows in result set" in text:
            return "null"
        if text.startswith("Error"):
            raise http.client.HTTPException(text)
        return text

    def read(self, key: int) -> Any:
        return json.loads(self.call("GET", key))

    def write(self, key: int, value: int | None) -> None:
        self.call("PUT", key, json.dumps(value).encode())

    def close(self) -> None:
        self.http.close()


serve(Client, errors=(http.client.HTTPException,))
