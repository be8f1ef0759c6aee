"""A set that is read and written while etcd's lock is held. With FENCE=1, the write checks the lock."""
import json
import os
import time

from gateway import ERRORS, Gateway, decode, encode
from seedbed_adapter import Refused, serve


class Client(Gateway):
    def read(self):
        found = self.call("kv/range", key=encode("set"))
        return json.loads(decode(found["kvs"][0]["value"])) if "kvs" in found else []

    def add(self, element):
        lease = self.call("lease/grant", TTL=2)["ID"]
        held = self.call("lock/lock", name=encode("lock"), lease=lease)["key"]
        elements = self.read()
        time.sleep(0.05)
        put = {"key": encode("set"), "value": encode(elements + [element])}
        guard = [{"key": held, "target": "VERSION", "result": "GREATER", "version": "0"}]
        if os.environ.get("FENCE") != "1":
            self.call("kv/put", **put)
        elif not self.call("kv/txn", compare=guard, success=[{"request_put": put}]).get("succeeded"):
            raise Refused("the lock was lost")
        self.call("lease/revoke", ID=lease)


serve(Client, errors=ERRORS)
