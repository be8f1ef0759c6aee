"""A payment provider. PUT /charges/ID charges an order once, and GET /charges lists all charges."""
import json
import signal
import sqlite3
import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def sql(statement: str, *values: int) -> list[tuple[int]]:
    with closing(sqlite3.connect("charges.db", isolation_level=None)) as db:
        db.execute("PRAGMA synchronous = EXTRA")  # A commit survives a power failure.
        return db.execute(statement, values).fetchall()


class Payments(BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        order = int(self.path.removeprefix("/charges/"))
        sql("INSERT OR IGNORE INTO charges VALUES (?)", order)
        print("charged order", order)
        self.send_response_only(204)
        self.end_headers()

    def do_GET(self) -> None:
        body = json.dumps([order for (order,) in sql("SELECT id FROM charges")]).encode()
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


sql("CREATE TABLE IF NOT EXISTS charges (id INTEGER UNIQUE)")
signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
ThreadingHTTPServer(("", 8080), Payments).serve_forever()
