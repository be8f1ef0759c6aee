"""Registers in ZooKeeper, through Kazoo. A member reads its own copy, which may be stale.

With READS=after-write, each read follows a write in the same session, which brings that copy up to date.
"""
import json
import os
from typing import Any

from kazoo import exceptions
from kazoo.client import KazooClient
from kazoo.handlers.threading import KazooTimeoutError

from seedbed_adapter import TIMEOUT, Refused, serve

WRITES_FIRST = {"after-write": True, "local": False}[os.environ["READS"]]


class Client:
    def __init__(self, node: str) -> None:
        self.session = KazooClient(f"{node}:2181", timeout=4)
        self.session.start(TIMEOUT)

    def get(self, key: int) -> tuple[Any, int | None]:
        """Returns the value and its version."""
        if WRITES_FIRST:
            self.session.set_async("/", b"").get(timeout=TIMEOUT)
        try:
            data, status = self.session.get_async(f"/{key}").get(timeout=TIMEOUT)
        except exceptions.NoNodeError:
            return None, None
        return json.loads(data), status.version

    def put(self, key: int, value: int | None, version: int | None) -> None:
        path, data = f"/{key}", json.dumps(value).encode()
        try:
            if version is None:
                self.session.create_async(path, data).get(timeout=TIMEOUT)
            else:
                self.session.set_async(path, data, version).get(timeout=TIMEOUT)
        except (exceptions.BadVersionError, exceptions.NodeExistsError) as error:
            raise Refused("another client has changed the key") from error

    def read(self, key: int) -> Any:
        return self.get(key)[0]

    def write(self, key: int, value: int | None) -> None:
        self.put(key, value, self.get(key)[1])

    def cas(self, key: int, expected: int | None, value: int) -> bool:
        found, version = self.get(key)
        if found == expected:
            self.put(key, value, version)
        return bool(found == expected)

    def close(self) -> None:
        self.session.stop()
        self.session.close()


serve(Client, errors=(exceptions.KazooException, KazooTimeoutError))
