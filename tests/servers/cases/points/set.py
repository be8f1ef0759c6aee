"""A set in one file, which a thread saves after each request.

With SAVE=rewrite it truncates the file, and with SAVE=late it responds without waiting for that thread.
"""
import os
import socket
import threading
import time

SAVE = os.environ["SAVE"]


def save():
    name = "set" if SAVE == "rewrite" else "new1"
    with open(name, "w") as file:
        file.write(" ".join(elements))
        file.flush()
        os.fsync(file.fileno())
    os.rename(name, "set")
    os.fsync(folder)


def add(element):
    global saver
    if saver:
        saver.join()
    os.write(2, f"adding {element}\n".encode())
    elements.append(element)
    saver = threading.Thread(target=save)
    saver.start()
    if SAVE != "late":
        saver.join()


time.sleep(0.7)
threading.excepthook = lambda error: os._exit(1)
elements = open("set").read().split() if os.path.exists("set") else []
folder, saver, listener = os.open(".", os.O_RDONLY), None, socket.create_server(("", 7000))
while True:
    with listener.accept()[0] as peer:
        try:
            line = peer.makefile().readline()
            if line.endswith("\n") and line.strip():
                add(line.strip())
            peer.sendall(f"[{','.join(elements)}]".encode())
        except OSError:
            pass
