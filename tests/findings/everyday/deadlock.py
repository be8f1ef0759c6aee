"""Transfers lock their rows in different orders."""

from web import FIXED, serve, transaction


def handle(method, what, source=0, target=0):
    with transaction() as sql:
        if method == "GET":
            return 200, str(sql("SELECT sum(balance) FROM accounts")[0][0])
        changes = [(int(source), -1), (int(target), 1)]
        for account, by in sorted(changes) if FIXED else changes:
            sql("UPDATE accounts SET balance = balance + %s WHERE id = %s", by, account)
    return 200, "done"


serve(handle)
