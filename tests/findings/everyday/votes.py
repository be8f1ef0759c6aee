"""A vote reads a count from SQLite and writes the sum, and loses another vote in between."""
import sqlite3
from contextlib import closing

from web import FIXED, serve


def opened():
    return closing(sqlite3.connect("votes.db", isolation_level=None, timeout=30))


def handle(method, what, post, *_):
    with opened() as db:
        if method == "PUT":
            db.execute("INSERT OR IGNORE INTO posts VALUES (?, 0)", [post])
            return 201, "{}"
        rows = db.execute("SELECT votes FROM posts WHERE id = ?", [post]).fetchall()
        if not rows:
            return 404, "{}"
        if method == "GET":
            return 200, f'{{"votes": {rows[0][0]}}}'
        db.execute(f"UPDATE posts SET votes = {'votes' if FIXED else rows[0][0]} + 1 WHERE id = ?", [post])
        return 200, "{}"


with opened() as first:
    first.execute("CREATE TABLE IF NOT EXISTS posts (id PRIMARY KEY, votes)")
serve(handle)
