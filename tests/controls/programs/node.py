"""The control system for real programs: a fixed primary with a durable log of writes, and its defects."""
import _signal
import os
import time

import lean_json as json
from services import Services, error, is_write

LOG = "writes.log"
NOT_DONE = 11
WEARS_OUT_AFTER = 8


class Node:
    def __init__(self, workload, defect, name, nodes):
        self.defect = defect
        self.name = name
        self.primary = name if defect == "does-not-replicate" else nodes[0]
        self.has_restarted = os.path.exists(LOG)
        self.is_last = name == nodes[-1]
        self.booted = time.monotonic()
        self.can_start = not (defect == "never-restarts" and self.is_last and self.has_restarted)
        self.services = Services(workload)
        self.responses = {}
        self.requests = 0
        self.log = open(LOG, "a+b")
        self.recover()

    def recover(self):
        """Replays the log up to a torn record. What it keeps may not have been synced before."""
        self.log.seek(0)
        intact = 0
        for line in [] if self.defect == "forgets" else self.log.readlines():
            if not line.endswith(b"\n") or b"\0" in line:
                break
            request_id, request = json.loads(line)
            self.responses[request_id] = self.services.apply(request)
            intact += len(line)
        self.log.truncate(intact)
        with open(self.log.name, "r+b") as again:  # A failed sync has marked its pages as clean.
            again.write(os.pread(self.log.fileno(), intact, 0))
        os.fsync(self.log.fileno())
        folder = os.open(".", os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)

    def ignores(self, request):
        hangs = self.defect == "member-writes-hang" and self.is_last and self.has_restarted
        return self.defect == "never-answers" or (hangs and is_write(request))

    def refuses(self, request):
        is_worn_out = time.monotonic() - self.booted > WEARS_OUT_AFTER
        return {
            "never-joins": self.is_last,
            "all-stops": is_worn_out,
            "writes-stop": is_worn_out and is_write(request),
            "member-read-only": self.is_last and self.has_restarted and is_write(request),
            "member-refuses": self.is_last and self.has_restarted,
            "loses-key": self.has_restarted and request.get("key") == 0,
        }.get(self.defect, False)

    def execute(self, request_id, request):
        """Returns the primary's response. It applies a write once, unless `request_id` is None."""
        self.requests += 1
        if self.defect == "crashes" and self.requests == 2 and not self.has_restarted:
            os.kill(os.getpid(), _signal.SIGSEGV)
        if not is_write(request):
            return self.services.apply(request)
        if request_id is not None and request_id in self.responses:
            return self.responses[request_id]
        if self.defect == "rejects-writes" or (self.defect == "stops-writing" and self.has_restarted):
            return error(NOT_DONE)
        self.log.write(json.dumps([request_id, request]).encode() + b"\n")
        self.log.flush()
        os.fsync(self.log.fileno())
        self.responses[request_id] = self.services.apply(request)
        return self.responses[request_id]
