"""A set in a log, with snapshots. It is correct unless BUG names mistakes, as in nap+last.

twice  The action `snapshot` deletes the previous snapshot, which is the new one if nothing was added.
nap    After five seconds without a request, the server closes its log. It opens it again with O_TRUNC.
lazy   The log is not synced.
last   The action `scrub` notes its progress in 40 steps. A restart cannot resume after the last of them.
stamp  Each start rewrites the file `format` in place, and the server refuses an empty one.
"""
import os
import select
import zlib
from _socket import SO_REUSEADDR, SOL_SOCKET, socket

BUG = os.environ["BUG"].split("+")


def record(text):
    return b"%s %08x\n" % (text, zlib.crc32(text))


def store(name, texts, in_place=False):
    with open(name if in_place else "new", "wb") as file:
        file.write(b"".join(map(record, texts))), file.flush(), os.fsync(file.fileno())
    if not in_place:
        os.rename("new", name)
    os.fsync(folder)


def load(name):
    lines = open(name, "rb").readlines() if os.path.exists(name) else []
    return [line[:-10] for line in lines if record(line[:-10]) == line]


def snapshots():
    return [name for name in sorted(os.listdir()) if name.startswith("snapshot-")]


def respond(word):
    global log
    if word == b"read":
        return b" ".join(elements)
    log = log or os.open("log", os.O_WRONLY | os.O_APPEND | os.O_TRUNC * ("nap" in BUG))
    if word == b"snapshot":
        previous, name = snapshots(), f"snapshot-{len(elements)}"
        store(name, elements)
        for old in previous:
            if old != name or "twice" in BUG:
                os.unlink(old)
        os.ftruncate(log, 0), os.fsync(log)
        return b"ok"
    if word == b"scrub":
        for step in [*range(1, 41), 0]:
            os.pwrite(progress, bytes([step]), 0), os.fsync(progress)
        return b"ok"
    if word == b"generate":
        word = b"%s-%d" % (os.environb[b"NODE"], len(elements))
    assert os.write(log, record(word)) == len(record(word))
    if "lazy" not in BUG:
        os.fsync(log)
    elements[word] = None
    return word


folder = os.open(".", os.O_RDONLY)
if os.path.exists("format") and load("format") != [b"1"]:
    raise SystemExit("unknown format")
store("format", [b"1"], in_place="stamp" in BUG and os.path.exists("format"))
progress = os.open("progress", os.O_RDWR | os.O_CREAT)
if "last" in BUG and os.read(progress, 1) == bytes([40]):
    raise SystemExit("cannot resume the scrub: there is no step 41")
store("log", load("log"))
elements = dict.fromkeys(text for name in [*snapshots(), "log"] for text in load(name))
log = os.open("log", os.O_WRONLY | os.O_APPEND)
listener = socket()
listener.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1)
listener.bind((os.environ["ADDRESS"], 7000)), listener.listen()
pending = {}
while True:
    ready = select.select([listener, *pending], [], [], 5)[0]
    if not ready and log:
        log = os.close(log)
    for peer in ready:
        try:
            if peer is listener:
                pending[socket(fileno=listener._accept()[0])] = b""
            elif not (received := peer.recv(99)):
                raise ConnectionError
            elif received.endswith(b"\n"):
                word, pending[peer] = pending[peer] + received[:-1], b""
                peer.sendall(respond(word) + b"\n")
            else:
                pending[peer] += received
        except (ConnectionError, TimeoutError):
            if pending.pop(peer, None) is not None:
                peer.close()
