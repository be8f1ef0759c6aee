"""A set in a log. The first add creates the file `format` in place, so a kill can leave it empty."""
import os
import re
import selectors
import socket

if os.path.exists("format"):
    assert open("format").read() == "1", "unknown format"
log = open("log", "a+")
listener = socket.create_server((os.environ["ADDRESS"], 7000))
events = selectors.DefaultSelector()
events.register(listener, selectors.EVENT_READ)


def write(file, text):
    file.write(text), file.flush(), os.fsync(file.fileno())


def respond(word):
    if word == "read":
        if os.environ["ATOMIC"] == "1":  # After a kill or a failed sync, the log may not be durable yet.
            write(open("log", "r+"), log.seek(0) or log.read())
        return log.seek(0) or " ".join(re.findall(r"\+(\d{6})", log.read()))
    if not os.path.exists("format"):
        name = "format.new" if os.environ["ATOMIC"] == "1" else "format"
        write(open(name, "w"), "1")
        if name != "format":
            os.rename(name, "format")
    return write(log, f"\n+{int(word):06}") or "ok"


while True:
    for key, _ in events.select():
        if key.fileobj is listener:
            events.register(listener.accept()[0], selectors.EVENT_READ, bytearray())
            continue
        try:
            key.data.extend(key.fileobj.recv(99) or b"?")
            if key.data.endswith(b"?"):
                raise OSError
            if key.data.endswith(b"\n"):
                key.fileobj.sendall(respond(key.data.decode().strip()).encode() + b"\n"), key.data.clear()
        except OSError:
            events.unregister(key.fileobj), key.fileobj.close()
