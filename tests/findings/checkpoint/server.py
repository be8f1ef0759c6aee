"""A set with a log and a snapshot. It is correct unless $BUG names one of these mistakes.

snapshot  The snapshot, which is first written after more load than a pilot run has, is overwritten.
repair    The repair of a torn log overwrites that log, so it takes a second fault to lose anything.
latent    A torn log is not repaired, so the next restart ignores whatever is appended to it.
"""
import os
import socketserver
import threading
from pathlib import Path

BUG = os.environ["BUG"]
LOG, SNAPSHOT = Path("log"), Path("snapshot")
LONGEST_LOG = 70


def write(path, mode, *parts):
    with path.open(mode) as file:
        for part in parts:
            file.write(part)
            file.flush()
        os.fsync(file.fileno())


def replace(path, items, in_place=False):
    target = path if in_place else path.with_suffix(".tmp")
    write(target, "w", "".join(f"+{item};" for item in items))
    target.rename(path)
    os.fsync(folder)


def load(path):
    """Returns the records before the first damaged one, and whether there is none."""
    *records, rest = (path.read_text(errors="replace") if path.exists() else "?").split(";")
    for count, record in enumerate(records):
        if not (record.startswith("+") and record[1:].isdecimal()):
            return [intact[1:] for intact in records[:count]], False
    return [record[1:] for record in records], not rest


def add(item):
    write(LOG, "a", f"+{item}", ";")
    elements.add(item)
    logged.append(item)
    if len(logged) >= LONGEST_LOG:
        replace(SNAPSHOT, sorted(elements), BUG == "snapshot")
        logged.clear()
        replace(LOG, [])


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            with lock:
                try:
                    if line != b"read\n":
                        add(line.decode().strip())
                except OSError:
                    os._exit(1)
                response = " ".join(sorted(elements)) if line == b"read\n" else "ok"
            self.wfile.write(response.encode() + b"\n")


folder, lock = os.open(".", os.O_RDONLY), threading.Lock()
logged, is_intact = load(LOG)
# After a failed sync, the log may be intact only in the cache, so it is written again in any case.
if BUG != "latent" or not LOG.exists():
    replace(LOG, logged, BUG == "repair" and not is_intact)
elements = set(load(SNAPSHOT)[0] + logged)
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer((os.environ["ADDRESS"], 7000), Handler).serve_forever()
