"""A replicated key-value store. n1 is the primary, and copies each write to the others over TCP.

It announces itself with UDP heartbeats. With SYNC=no it acknowledges writes without a sync.
"""
import os
import socket
import threading
import time

NODE, ADDRESS = os.environ["NODE"], os.environ["ADDRESS"]
BACKUPS = os.environ["NODES"].split()[1:] if NODE == "n1" else []
PORT = 7000
lock = threading.Lock()
log = open("log", "a+")
log.seek(0)
values = dict(line.split() for line in log if line.endswith("\n"))
links = {}


def write(key, value):
    log.write(f"{key} {value}\n")
    log.flush()
    if os.environ.get("SYNC") != "no":
        os.fsync(log.fileno())
    values[key] = value
    for backup in BACKUPS:
        try:
            if backup not in links:
                links[backup] = socket.create_connection((backup, PORT), timeout=0.1)
            links[backup].sendall(f"write {key} {value}\n".encode())
            links[backup].recv(16)
        except OSError:
            links.pop(backup, None)
    return "ok"


def execute(function, key, *arguments):
    if function == "read":
        return values.get(key, "missing")
    if function == "cas" and values.get(key) != arguments[0]:
        return "mismatch"
    return write(key, arguments[-1])


def serve(connection):
    pending = b""
    with connection:
        try:
            while received := connection.recv(4096):
                *lines, pending = (pending + received).split(b"\n")
                if pending:
                    print("short read", flush=True)
                for line in lines:
                    with lock:
                        connection.sendall(execute(*line.decode().split()).encode() + b"\n")
        except OSError:
            pass


def beat():
    heart = socket.socket(type=socket.SOCK_DGRAM)
    heart.bind((ADDRESS, PORT))
    if NODE != "n1":
        print("following", heart.recvfrom(16)[1][0], flush=True)
        return
    print("leading", flush=True)
    while True:
        time.sleep(0.25)
        for backup in BACKUPS:
            heart.sendto(b"alive", (backup, PORT))


listener = socket.create_server((ADDRESS, PORT))
threading.Thread(target=beat).start()
while True:
    threading.Thread(target=serve, args=(listener.accept()[0],)).start()
