"""The shop's API. POST /orders/ID accepts an order, and a relay then has it charged."""
import os
import queue
import signal
import sqlite3
import sys
import threading
import time
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

to_charge: "queue.Queue[int]" = queue.Queue()


def sql(statement: str, *values: int) -> list[tuple[int]]:
    with closing(sqlite3.connect("orders.db", isolation_level=None)) as db:
        db.execute("PRAGMA synchronous = EXTRA")  # A commit survives a power failure.
        return db.execute(statement, values).fetchall()


class Api(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = int(self.path.removeprefix("/orders/"))
        sql("INSERT OR IGNORE INTO orders (id) VALUES (?)", order)
        self.send_response_only(204)
        self.end_headers()
        print("accepted order", order)
        to_charge.put(order)


def charge(order: int) -> bool:
    try:
        with closing(HTTPConnection("payments", 8080, timeout=1)) as payments:
            # A repeated PUT has no further effect, but each POST is a new charge.
            method = "PUT" if os.environ.get("IDEMPOTENT", "on") == "on" else "POST"
            payments.request(method, f"/charges/{order}")
            return payments.getresponse().status == 204
    except (OSError, HTTPException) as error:
        print(f"cannot charge order {order}: {error}")
        return False


def relay() -> None:
    if os.environ.get("OUTBOX", "on") == "on":
        # The table is an outbox: the commit of an order also records that it must be charged.
        for (order,) in sql("SELECT id FROM orders WHERE NOT paid"):
            to_charge.put(order)
    while True:
        order = to_charge.get()
        while not charge(order):
            time.sleep(0.5)
        sql("UPDATE orders SET paid = 1 WHERE id = ?", order)


sql("CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, paid DEFAULT 0)")
signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
threading.excepthook = lambda _: os._exit(1)  # If the relay fails, as on a full disk, start again.
threading.Thread(target=relay, daemon=True).start()
ThreadingHTTPServer(("", 8080), Api).serve_forever()
