"""The state machines of the workloads. They are deterministic, so replaying writes restores them."""
import os

WRITES = {"acquire", "add", "broadcast", "cas", "commit_offsets", "delete", "dequeue", "enqueue", "generate",
          "put", "release", "send", "transfer", "write"}


def is_write(request):
    if request["type"] == "txn":
        return any(function != "r" for function, _, _ in request["txn"])
    return request["type"] in WRITES


def error(code):
    return {"type": "error", "code": code}


class Services:
    """Has one method per type of request, which returns the fields of the response."""

    def __init__(self, workload):
        self.workload = workload
        self.numbers = []
        self.values = {}
        self.committed = {}
        self.last_id = 0
        self.holder = None
        self.balances = [int(os.environ.get("BALANCE", 0))] * int(os.environ.get("ACCOUNTS", 0))

    def apply(self, request):
        return {"type": request["type"] + "_ok", **(getattr(self, request["type"])(request) or {})}

    def echo(self, request):
        return {"echo": request["echo"]}

    def generate(self, _):
        self.last_id += 1
        return {"id": self.last_id}

    def add(self, request):
        self.numbers.append(request["delta" if self.workload == "counter" else "element"])

    def broadcast(self, request):
        self.numbers.append(request["message"])

    def read(self, request):
        if self.workload == "kv":
            return {"value": self.values.get(request["key"])}
        if self.workload == "bank":
            return {"value": list(self.balances)}
        if self.workload == "counter":
            return {"value": sum(self.numbers)}
        return {"messages" if self.workload == "broadcast" else "value": sorted(set(self.numbers))}

    def write(self, request):
        self.values[request["key"]] = request["value"]

    def cas(self, request):
        if self.values.get(request["key"]) != request["from"]:
            return error(22)
        self.values[request["key"]] = request["to"]
        return None

    def txn(self, request):
        done = []
        for function, key, value in request["txn"]:
            if function == "append":
                self.values[key] = [*self.values.get(key, []), value]
            elif function == "w":
                self.values[key] = value
            done.append([function, key, self.values.get(key) if function == "r" else value])
        return {"txn": done}

    def send(self, request):
        partition = self.values.setdefault(request["key"], [])
        partition.append([len(partition), request["msg"]])
        return {"offset": len(partition) - 1}

    def poll(self, request):
        offsets = request["offsets"].items()
        return {"msgs": {key: self.values.get(key, [])[offset:] for key, offset in offsets}}

    def commit_offsets(self, request):
        for key, offset in request["offsets"].items():
            self.committed[key] = max(self.committed.get(key, 0), offset)

    def list_committed_offsets(self, request):
        return {"offsets": {key: self.committed[key] for key in request["keys"] if key in self.committed}}

    def transfer(self, request):
        if self.balances[request["from"]] < request["amount"]:
            return error(22)
        self.balances[request["from"]] -= request["amount"]
        self.balances[request["to"]] += request["amount"]
        return None

    def acquire(self, request):
        if self.holder not in (None, request["client"]):
            return {"token": None}
        self.holder = request["client"]
        return {"token": self.generate(request)["id"]}

    def release(self, request):
        if self.holder != request["client"]:
            return {"held": False}
        self.holder = None
        return {"held": request["token"] == self.last_id}

    def enqueue(self, request):
        self.numbers.append(request["message"])

    def dequeue(self, _):
        return {"message": self.numbers.pop(0) if self.numbers else None}

    def put(self, request):
        self.numbers.append(request.get("value"))
        return {"revision": len(self.numbers)}

    delete = put

    def watch(self, request):
        return {"events": list(enumerate(self.numbers, 1))[request["after"]:]}
