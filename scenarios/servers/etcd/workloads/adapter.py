"""Watches and locks in etcd, through its JSON API."""
import base64
import contextlib
import http.client
import json
import queue
import socket
import threading
from typing import Any

from seedbed_adapter import TIMEOUT, Compacted, serve


def encode(value: object) -> str:
    return base64.b64encode(str(value).encode()).decode()


KEY = encode("key")


class Watch:
    """One stream of events. It outlives failed writes, as an application's would."""

    def __init__(self, node: str, after: int) -> None:
        self.after = after
        self.results: queue.Queue[dict[str, Any]] = queue.Queue()
        http_ = http.client.HTTPConnection(node, 2379)
        request = {"create_request": {"key": KEY, "start_revision": after + 1}}
        http_.request("POST", "/v3/watch", json.dumps(request).encode())
        self.socket = http_.sock
        response = http_.getresponse()
        self.socket.settimeout(None)
        threading.Thread(target=self.listen, args=[response], daemon=True).start()

    def listen(self, response: http.client.HTTPResponse) -> None:
        with contextlib.suppress(OSError, ValueError, KeyError, http.client.HTTPException):
            for line in response:
                result = json.loads(line)["result"]
                if not result.get("created"):
                    self.results.put(result)
        self.results.put({})

    def take(self) -> list[list[int | None]]:
        """Waits a while for the first event."""
        events: list[list[int | None]] = []
        with contextlib.suppress(queue.Empty):
            while "events" in (result := self.results.get(block=not events, timeout=TIMEOUT / 2)):
                for change in (event["kv"] for event in result["events"]):
                    self.after = max(self.after, revision := int(change["mod_revision"]))
                    events.append([revision, int(base64.b64decode(change.get("value", "")) or 0) or None])
            self.after = -1  # The stream has ended.
            if not events and "compact_revision" in result:
                raise Compacted(int(result["compact_revision"]))
            if not events:
                raise EOFError("the watch has ended")
        return events

    def close(self) -> None:
        with contextlib.suppress(OSError):
            self.socket.shutdown(socket.SHUT_RDWR)


watches: dict[str, Watch] = {}


class Client:
    def __init__(self, node: str) -> None:
        self.node = node
        self.http = http.client.HTTPConnection(node, 2379)
        self.http.connect()

    def call(self, method: str, **request: Any) -> Any:
        self.http.request("POST", f"/v3/{method}", json.dumps(request).encode())
        response = self.http.getresponse()
        body = response.read()
        if response.status != 200:
            raise http.client.HTTPException(body)
        return json.loads(body)

    def put(self, value: int) -> int:
        return int(self.call("kv/put", key=KEY, value=encode(value))["header"]["revision"])

    def delete(self) -> int | None:
        response = self.call("kv/deleterange", key=KEY)
        return int(response["header"]["revision"]) if "deleted" in response else None

    def watch(self, after: int) -> list[list[int | None]]:
        if self.node in watches and watches[self.node].after != after:
            watches.pop(self.node).close()
        if self.node not in watches:
            watches[self.node] = Watch(self.node, after)
        stream = watches[self.node]
        events = stream.take()
        # A member that has lost power does not end the stream, so ask whether there has been a change.
        if not events and int(self.call("kv/range", key=KEY)["header"]["revision"]) > max(after, 1):
            if not (events := stream.take()):
                watches.pop(self.node).close()
                raise TimeoutError("the watch is behind")
        return events

    def acquire(self) -> int | None:
        """The token is the revision that created the key."""
        put = {"key": KEY, "lease": self.call("lease/grant", TTL=2)["ID"]}
        is_free = {"key": KEY, "target": "CREATE", "create_revision": 0}
        response = self.call("kv/txn", compare=[is_free], success=[{"request_put": put}])
        return int(response["header"]["revision"]) if response.get("succeeded") else None

    def release(self, token: int | None) -> bool:
        if token is None:
            return False  # If the last attempt has got the lock, its lease will expire.
        is_ours = {"key": KEY, "target": "CREATE", "create_revision": token}
        response = self.call("kv/txn", compare=[is_ours], success=[{"request_delete_range": {"key": KEY}}])
        return bool(response.get("succeeded"))

    def close(self) -> None:
        self.http.close()


serve(Client, errors=(http.client.HTTPException,))
