"""A correct single-node server for every workload, and variants that replace some of its methods.

    server.py WORKLOAD CLASS

Each type of message has a method, which returns the fields of the response, or None to send no response.
The assertions state what a program may rely on under Maelstrom.
"""
import json
import sys
import time

WORKLOAD, VARIANT = sys.argv[1:]


def error(code):
    return {"type": "error", "code": code}


class Correct:
    def __init__(self):
        self.name, self.inbox, self.data, self.last_ids, self.calls = None, [], {}, {}, 0

    def serve(self):
        while True:
            message = self.inbox.pop(0) if self.inbox else json.loads(input())
            self.name, sender, body = message["dest"], message["src"], message["body"]
            if sender.startswith("c"):
                self.check_id(sender, body["msg_id"])
            if (result := self.handle(sender, body)) is not None:
                self.post(sender, **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **result})

    def check_id(self, client, number):
        assert number == self.last_ids.get(client, 0) + 1, f"unexpected msg_id {number} from {client}"
        self.last_ids[client] = number

    def handle(self, sender, body):
        return getattr(self, body.get("type", "untyped"))(body)

    def post(self, dest, **body):
        print(json.dumps({"src": self.name, "dest": dest, "body": body}), flush=True)

    def call(self, dest, **body):
        self.calls += 1
        self.post(dest, msg_id=self.calls, **body)
        while (message := json.loads(input()))["body"].get("in_reply_to") != self.calls:
            self.inbox.append(message)
        return message["body"]

    def peer(self):
        return "n2" if self.name == "n1" else "n1"

    def acknowledge(self, body):
        return {}

    init = topology = commit_offsets = acknowledge

    def echo(self, body):
        return {"echo": body["echo"]}

    def broadcast(self, body):
        self.data.setdefault("all", []).append(body["message"])
        return {}

    def add(self, body):
        self.data["sum"] = self.data.get("sum", 0) + body["delta"]
        return {}

    def read(self, body):
        if "key" in body:
            return {"value": self.data[body["key"]]} if body["key"] in self.data else error(20)
        if WORKLOAD == "broadcast":
            return {"messages": self.data.get("all")}
        return {"value": self.data.get("sum", 0)}

    def write(self, body):
        self.data[body["key"]] = body["value"]
        return {}

    def cas(self, body):
        if self.data.get(body["key"]) != body["from"]:
            return error(22)
        return self.write({"key": body["key"], "value": body["to"]})

    def txn(self, body):
        for operation in body["txn"]:
            function, key, value = operation
            if function == "r":
                operation[2] = self.data.get(key)
            else:
                self.data[key] = value
        return {"txn": body["txn"]}

    def send(self, body):
        self.data.setdefault(body["key"], []).append(body["msg"])
        return {"offset": len(self.data[body["key"]]) - 1}

    def poll(self, body, most=None):
        return {"msgs": {key: list(enumerate(self.data.get(key, [])))[offset:][:most]
                         for key, offset in body["offsets"].items()}}

    def list_committed_offsets(self, body):
        return {"offsets": {}}


class SlowTopology(Correct):
    def topology(self, body):
        time.sleep(2 if self.name == "n2" else 0)
        return {}


class Restartable(Correct):
    def check_id(self, client, number):
        """After a restart, the program cannot know the last message id of a client."""


class SlowInit(Restartable):
    def init(self, body):
        for _ in range(50):
            self.call("lin-tso", type="ts")
        assert not self.inbox
        return {}


class IgnoresOneClient(Correct):
    def handle(self, sender, body):
        return None if sender == "c1" else super().handle(sender, body)


class ChecksRegisters(Correct):
    began = time.monotonic()

    def handle(self, sender, body):
        assert all(body.get(field, 0) in range(5) for field in ("value", "from", "to"))
        if "key" in body and time.monotonic() - self.began < 5:
            assert (body["type"] == "read") == (sender in ("c1", "c3"))
            assert body["key"] == (sender in ("c3", "c4"))
        return super().handle(sender, body)


class ChecksValues(Correct):
    def txn(self, body):
        for function, key, value in body["txn"]:
            if function == "w":
                assert value == self.data.get(("last", key), 0) + 1 <= 5
                self.data["last", key] = value
        return super().txn(body)


class MinimalLog(Correct):
    def poll(self, body):
        return super().poll(body, most=1)

    def list_committed_offsets(self, body):
        return {"offsets": {key: 0 for key in body["keys"]}}


class SkipsOffsetZero(Correct):
    def poll(self, body):
        return super().poll({"offsets": {key: max(offset, 1) for key, offset in body["offsets"].items()}})


class NullForAnEmptyPoll(Correct):
    def poll(self, body):
        return super().poll(body) if body["offsets"] else {"msgs": None}


class ReadsAString(Correct):
    def read(self, body):
        return {"value": str(self.data.get("sum", 0))}


class ReadsTwice(Correct):
    def read(self, body):
        return {"messages": 2 * self.data.get("all", [])}


class ForwardsEachWrite(Correct):
    def txn(self, body):
        for function, key, value in body["txn"]:
            if function == "w":
                self.post(self.peer(), key=key, value=value)
        return super().txn(body)

    def untyped(self, body):
        self.write(body)


class EndlessRumour(Correct):
    def echo(self, body):
        self.rumour(body)
        return super().echo(body)

    def rumour(self, body):
        self.post(self.peer(), type="rumour")


class ChangingBarrier(Correct):
    """n2 counts up in seq-kv. n1 then writes `barrier`, and echoes whether it reads the last count."""

    def barrier(self):
        return self.calls

    def count(self, body):
        for value in range(10):
            self.call("seq-kv", type="write", key="count", value=[body["msg_id"], value])
        return {"value": [body["msg_id"], 9]}

    def echo(self, body):
        last = self.call("n2", type="count")["value"]
        self.call("seq-kv", type="write", key="barrier", value=self.barrier())
        is_fresh = self.call("seq-kv", type="read", key="count").get("value") == last
        return {"echo": body["echo"] if is_fresh else "stale"}


class ConstantBarrier(ChangingBarrier):
    def barrier(self):
        return 0


class ChecksServices(Correct):
    def init(self, body):
        create = {"type": "cas", "key": 1, "from": 0, "to": {"a": 1, "b": 2}}
        assert self.call("lin-kv", **create)["code"] == 20
        assert self.call("lww-kv", **create, create_if_not_exists=True)["code"] == 20
        assert self.call("lin-kv", **create, create_if_not_exists=True)["type"] == "cas_ok"
        assert self.call("lin-kv", **{**create, "from": {"b": 2, "a": 1}})["type"] == "cas_ok"
        self.call("lww-kv", type="write", key=1, value=1)
        late = [self.call("lww-kv", type="read", key=1)["type"] for _ in range(60)][30:]
        assert set(late) == {"read_ok", "error"}
        return {}


globals()[VARIANT]().serve()
