"""A background worker calls a service without a timeout."""
import contextlib
import os
import sqlite3
import threading
import time

import requests
from web import FIXED, serve


def sql(text, *args):
    with contextlib.closing(sqlite3.connect("outbox.db", timeout=30)) as db, db:
        return db.execute(text, args).fetchall()


def relay(session=requests.Session()):
    while True:
        for (order,) in sql("SELECT id FROM outbox"):
            with contextlib.suppress(requests.RequestException):
                session.put(f"http://mail/receipts/{order}", timeout=5 if FIXED else None).raise_for_status()
                sql("DELETE FROM outbox WHERE id = ?", order)
        time.sleep(1)


sql("PRAGMA journal_mode = wal")
sql("CREATE TABLE IF NOT EXISTS outbox (id)")
threading.excepthook = lambda _: os._exit(1)  # An error of the disk must not end only the relay.
threading.Thread(target=relay).start()
serve(lambda method, what, order: (sql("INSERT INTO outbox VALUES (?)", order), (202, "queued"))[1])
