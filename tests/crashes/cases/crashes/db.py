"""Inserts a row into an SQLite database, or checks that it has every reported row."""
import sys

import _sqlite3  # The package sqlite3 would double the cost of each of the many starts.

db = _sqlite3.connect("db", isolation_level=None)


def insert(journal_mode, synchronous):
    db.executescript(f"PRAGMA journal_mode={journal_mode}; PRAGMA synchronous={synchronous}")
    db.execute("CREATE TABLE IF NOT EXISTS t (v)")
    db.execute("INSERT INTO t VALUES (randomblob(3000))")
    print("committed")


def check():
    assert db.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
    assert db.execute("SELECT count(*) FROM t").fetchone()[0] > len(sys.stdin.readlines())


globals()[sys.argv[1]](*sys.argv[2:])
