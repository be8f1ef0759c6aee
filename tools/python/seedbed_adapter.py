"""Connects Seedbed's clients to a real server. Seedbed puts this module on an adapter's PYTHONPATH.

An adapter is a class that connects to one node and has one method per operation:

    class Client:
        def __init__(self, node: str) -> None:
            self.server = mydb.connect(node, timeout=TIMEOUT)

        def add(self, element: int) -> None: ...
        def read(self) -> list[int]: ...
        def close(self) -> None: ...

    serve(Client, errors=(mydb.Error,))

How a method ends decides what the history records, and the checks rely on it:

    it returns                       the operation took effect
    it raises Refused                it did not take effect, and never will
    it raises OSError, EOFError or   it may take effect, even later; the connection is replaced
      one of `errors`
    it raises Violation              the adapter has seen the system break a rule, which fails the run
    it raises anything else          the adapter has a bug, which ends the run

If the constructor raises, the operation was not sent, so it did not take effect.
"""
from __future__ import annotations

import contextlib
import json
import os
import socket
import sys
from typing import Any, Callable, Protocol

#: This client, such as "c1", and the host names of all servers.
NAME = os.environ.get("NODE", "")
NODES = os.environ.get("NODES", "").split()
#: The default timeout of Python's sockets, in simulated seconds. Pass it to libraries that set their own.
TIMEOUT = float(os.environ.get("ADAPTER_TIMEOUT", "1"))
#: The scenario's `with.padding`: how many bytes `padded` adds to a value.
PADDING = int(padding) if (padding := os.environ.get("PADDING", "")).isdecimal() else 0
#: In the workload `bank`, the accounts are numbered from 0, and each begins with this balance.
ACCOUNTS, BALANCE = (int(value) if (value := os.environ.get(name, "")).isdecimal() else 0
                     for name in ("ACCOUNTS", "BALANCE"))

# Maelstrom's error codes.
_NOT_DONE = 11
_UNKNOWN = 13
_MISMATCH = 22

# How the kv workload writes the value of a key that does not exist.
_ABSENT = -(2**63)

# The fields of each request, in the order of the method's arguments, and the field of its result.
_OPERATIONS: dict[str, tuple[tuple[str, ...], str | None]] = {
    "read": (("key",), "value"),
    "write": (("key", "value"), None),
    "cas": (("key", "from", "to"), None),
    "add": (("element", "delta"), None),
    "txn": (("txn",), "txn"),
    "send": (("key", "msg"), "offset"),
    "poll": (("offsets",), "msgs"),
    "commit_offsets": (("offsets",), None),
    "list_committed_offsets": (("keys",), "offsets"),
    "broadcast": (("message",), None),
    "generate": ((), "id"),
    "echo": (("echo",), "echo"),
    "transfer": (("from", "to", "amount"), None),
    "acquire": ((), "token"),
    "release": (("token",), "held"),
    "enqueue": (("message",), None),
    "dequeue": ((), "message"),
    "put": (("value",), "revision"),
    "delete": ((), "revision"),
    "watch": (("after",), "events"),
}

Body = dict[str, Any]


def padded(value: int) -> str:
    """Returns the value as text with PADDING more bytes, which follow from it, as `cas` needs."""
    if PADDING == 0:
        return str(value)
    import hashlib  # Most adapters never need it, and each import slows their start.
    return f"{value} {hashlib.shake_128(str(value).encode()).hexdigest(PADDING // 2 + 1)[:PADDING - 1]}"


def unpadded(text: str | bytes) -> int:
    """Returns the value that `padded` was given. It fails the run if the padding has changed."""
    text = text if isinstance(text, str) else text.decode(errors="replace")
    number = text.partition(" ")[0]
    if not number.lstrip("-").isdecimal() or text != padded(int(number)):
        raise Violation("a value is intact",
                        f"the server returned {len(text)} bytes that begin with {text[:40]!r}")
    return int(number)


class Refused(Exception):
    """The server said that it did not perform the operation.

    A timeout or a lost connection is never a refusal. Neither is the answer to a request that the client
    library has sent more than once, because an earlier copy may have taken effect.
    """


class Violation(Exception):
    """Fails the run. `check` names the rule, without values, and `details` says what was seen."""

    def __init__(self, check: str, details: str = "") -> None:
        super().__init__(check, details)
        self.check, self.details = check, details


class Compacted(Exception):
    """A watch cannot begin at the requested revision. `oldest` is the first one at which it can."""

    def __init__(self, oldest: int) -> None:
        super().__init__(oldest)
        self.oldest = oldest


class Connection(Protocol):
    def close(self) -> None: ...


class _Adapter:
    def __init__(self, connect: Callable[[str], Connection], errors: tuple[type[Exception], ...],
                 read_result: str) -> None:
        self.connect = connect
        self.errors: tuple[type[Exception], ...] = (OSError, EOFError, Refused, *errors)
        self.read_result = read_result
        self.connections: dict[str, Connection] = {}

    def respond(self, node: str, request: Body) -> Body:
        if node not in self.connections:
            try:
                self.connections[node] = self.connect(node)
            except Violation:
                raise
            except self.errors as error:
                return _error(_NOT_DONE, f"cannot connect to {node}", error)
        try:
            return self.perform(self.connections[node], request)
        except Violation:  # `errors` may be as wide as Exception.
            raise
        except Compacted as compacted:
            return {"type": "watch_ok", "events": compacted.oldest}
        except Refused as error:
            return _error(_NOT_DONE, f"{node} refused {request['type']}", error)
        except self.errors as error:
            # A late response on this connection would be taken for that of the next request.
            with contextlib.suppress(*self.errors):
                self.connections.pop(node).close()
            return _error(_UNKNOWN, f"{request['type']} on {node} has an unknown outcome", error)

    def perform(self, connection: Connection, request: Body) -> Body:
        operation = request["type"]
        fields, result_field = _OPERATIONS[operation]
        arguments = [None if request[f] == _ABSENT else request[f] for f in fields if f in request]
        if not hasattr(connection, operation):
            raise TypeError(f"the adapter has no {operation}(); define it, or leave it out of `workload.mix`")
        result = getattr(connection, operation)(*arguments)
        if operation in ("cas", "transfer"):
            if not isinstance(result, bool):
                raise TypeError(f"expected {operation}() to return True or False, got {result!r}")
            if not result:
                return {"type": "error", "code": _MISMATCH}
        elif result_field is None and result is not None:
            raise TypeError(f"expected {operation}() to return None or raise an exception, got {result!r}")
        response = {"type": operation + "_ok"}
        if result_field is not None:
            response[self.read_result if operation == "read" else result_field] = result
        return response


def _error(code: int, what: str, error: BaseException) -> Body:
    text = f"{what}: {error!r}"
    print(text, file=sys.stderr, flush=True)
    return {"type": "error", "code": code, "text": text}


def serve(connect: Callable[[str], Connection], errors: tuple[type[Exception], ...] = (),
          read_result: str = "value") -> None:
    """Performs Seedbed's requests until its input ends, with one connection per node.

    `errors` are the exceptions with which the client library reports a failed request. The broadcast
    workload needs `read_result="messages"`.
    """
    socket.setdefaulttimeout(TIMEOUT)
    adapter = _Adapter(connect, errors, read_result)
    # What the adapter prints belongs in its log, not among the responses.
    responses, sys.stdout = sys.stdout, sys.stderr
    for line in sys.stdin:
        message = json.loads(line)
        try:
            body = adapter.respond(message["dest"], message["body"])
        except Violation as violation:
            report = {"type": "violation", "check": violation.check, "text": violation.details}
            responses.write(json.dumps({"body": report}) + "\n")
            body = _error(_UNKNOWN, "the adapter found a violation", violation)
        body["in_reply_to"] = message["body"]["msg_id"]
        responses.write(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}) + "\n")
        responses.flush()
