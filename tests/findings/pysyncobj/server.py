"""Registers on PySyncObj. A request is one line of JSON, and so is its reply."""
import json
import logging
import os
import socketserver

from pysyncobj import SyncObj, SyncObjConf, SyncObjException, replicated_sync

ME, NODES = os.environ["NODE"], os.environ["NODES"].split()


def report_role(_, new):
    print("became", ("follower", "candidate", "leader")[new], flush=True)


class Store(SyncObj):
    def __init__(self):
        settings = SyncObjConf(journalFile="journal", fullDumpFile="dump", onStateChanged=report_role,
                               logCompactionMinEntries=int(os.environ["COMPACT"]),
                               logCompactionBatchSize=int(os.environ.get("CHUNK", 65536)))
        super().__init__(f"{ME}:4321", [f"{n}:4321" for n in NODES if n != ME], settings)
        self.values = {}

    @replicated_sync
    def perform(self, operation, key, *values):
        if operation == "read":
            return self.values.get(key)
        if operation == "cas" and self.values.get(key) != values[0]:
            return False
        self.values[key] = values[-1]
        return True


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            try:
                reply = {"value": store.perform(*json.loads(line), timeout=60)}
            except SyncObjException as error:
                reply = {"error": error.errorCode}
            self.wfile.write(json.dumps(reply).encode() + b"\n")


logging.basicConfig(level=logging.INFO)
store = Store()
socketserver.ThreadingTCPServer.allow_reuse_address = socketserver.ThreadingTCPServer.daemon_threads = True
socketserver.ThreadingTCPServer((os.environ["ADDRESS"], 7000), Handler).serve_forever()
