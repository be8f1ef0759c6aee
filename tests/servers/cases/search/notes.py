"""Keeps each note in a file, which it writes under a random name in a folder with a random name.

With BUG=forgets, the second restart loses the sixth note.
"""
import os
import random
import socket
from pathlib import Path


def random_name():
    return "".join(random.choices("abcdefghijklmnopqrstuvwxyz", k=8))


def respond(method, name):
    if method == "GET":
        print("read", name, flush=True)
        return 200 if (folder / name).exists() else 404
    draft = folder / f".draft-{random_name()}"
    with draft.open("w") as file:
        file.write(str(len(os.listdir(folder)))), file.flush(), os.fsync(file.fileno())
    draft.rename(folder / name)
    return 201


folder = next(Path().glob("notes/*"), Path("notes", random_name()))
folder.mkdir(parents=True, exist_ok=True)
with open("starts", "a") as starts:
    starts.write("x")
if os.environ.get("BUG") == "forgets" and Path("starts").read_text() == "xxx":
    next(note for note in folder.iterdir() if note.read_text() == "6").unlink()
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as peer, peer.makefile() as lines:
        method, path, _ = lines.readline().split()
        while lines.readline().strip():
            pass
        peer.sendall(b"HTTP/1.1 %d X\r\nContent-Length: 0\r\n\r\n" % respond(method, path[1:]))
