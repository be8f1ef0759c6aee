"""A tiny threaded HTTP server and client, and a PostgreSQL pool, for the programs of this folder."""
import contextlib
import os
import socket
import threading


FIXED = os.environ.get("FIXED") == "yes"


def serve(handle, port=8080):
    def one(conn):
        with conn, contextlib.suppress(OSError, ValueError):
            conn.settimeout(10)
            head = b""
            while b"\r\n\r\n" not in head and (part := conn.recv(4096)):
                head += part
            if b"\r\n\r\n" not in head:
                return
            method, path, _ = head.decode().split(" ", 2)
            try:
                status, text = handle(method, *path.strip("/").split("/"))
            except Exception as e:
                status, text = 500, repr(e)[:120]
                print("error:", text, flush=True)
            fields = f"Content-Length: {len(text)}\r\nConnection: close\r\n"
            conn.sendall(f"HTTP/1.1 {status} X\r\n{fields}\r\n{text}".encode())

    listener = socket.create_server(("", port))
    while True:
        threading.Thread(target=one, args=(listener.accept()[0],), daemon=True).start()


def call(host, method, path, timeout=5, headers=""):
    """Returns (0, reason) if there was no complete answer."""
    try:
        with socket.create_connection((host, 8080), timeout) as s:
            fields = f"Host: {host}\r\n{headers}Content-Length: 0\r\nConnection: close\r\n"
            s.sendall(f"{method} {path} HTTP/1.1\r\n{fields}\r\n".encode())
            head, text = b"".join(iter(lambda: s.recv(65536), b"")).decode().split("\r\n\r\n", 1)
            return int(head.split()[1]), text
    except (OSError, ValueError) as e:
        return 0, repr(e)


idle = []


@contextlib.contextmanager
def transaction():
    import psycopg2

    try:
        db = idle.pop()
    except IndexError:
        db = psycopg2.connect(
            host="db",
            user="postgres",
            connect_timeout=3,
            tcp_user_timeout=3000,
            keepalives_idle=2,
            keepalives_interval=1,
            options="-c idle_in_transaction_session_timeout=5s",
        )

    def sql(text, *args):
        cursor = db.cursor()
        cursor.execute(text, args)
        return cursor.fetchall() if cursor.description else cursor.rowcount

    try:
        yield sql
        db.commit()
    except BaseException:
        db.close()
        raise
    idle.append(db)


def audit(host, path):
    """The body of a GET, which is repeated for a minute if it fails."""
    import time

    for _ in range(60):
        status, text = call(host, "GET", path)
        if status == 200:
            return text
        time.sleep(1)
    raise SystemExit(f"no answer to {path}: {text}")
