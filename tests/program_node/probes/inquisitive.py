"""A node that logs all that could differ between hosts, so that the digest includes it."""
import ctypes
import json
import os
import resource
import sys
import time


def log(*values):
    print(*values, file=sys.stderr, flush=True)


here = os.path.dirname(__file__)
log(sorted(os.environ.items()), sys.argv, sys.path, id(object()), time.tzname, os.umask(0))
log([(e.name, e.inode()) for e in os.scandir(here)], os.listdir(here + "/many"))
log([tuple(os.stat(p)) for p in (__file__, here, here + "/many/a", "/bin/sh", "/dev/null", "/")])
log([resource.getrlimit(r) for r in range(16)], os.pread(os.open("/dev/urandom", 0), 8, 0))
log(ctypes.addressof(ctypes.create_string_buffer(1 << 20)))
for line in open("/proc/self/maps"):
    log(line)
for line in sys.stdin:
    m = json.loads(line)
    body = {"type": "init_ok", "in_reply_to": m["body"]["msg_id"]}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
time.sleep(99)
