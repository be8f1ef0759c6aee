"""Transfers and list-append transactions in PostgreSQL, at the isolation level LEVEL."""
import contextlib
import os
import select
from typing import Any, Iterator

import psycopg2

from seedbed_adapter import TIMEOUT, Refused, serve


def wait(connection: Any) -> None:
    """libpq has no timeout for queries, and a server that has lost power does not close its connections."""
    while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
        reads = state == psycopg2.extensions.POLL_READ
        if not any(select.select([connection] if reads else [], [] if reads else [connection], [], TIMEOUT)):
            raise TimeoutError("no response")


class Client:
    def __init__(self, node: str) -> None:
        self.connection = psycopg2.connect(host=node, user="postgres", sslmode="disable",
                                           options="-c deadlock_timeout=50ms")
        self.connection.set_session(isolation_level=os.environ["LEVEL"])

    @contextlib.contextmanager
    def transaction(self) -> Iterator[Any]:
        try:
            yield self.connection.cursor()
            self.connection.commit()
        except (psycopg2.extensions.TransactionRollbackError, psycopg2.IntegrityError) as error:
            self.connection.rollback()
            raise Refused(error.pgcode) from error

    def transfer(self, source: int, target: int, amount: int) -> bool:
        with self.transaction() as cursor:
            cursor.execute("SELECT id, balance FROM accounts WHERE id IN (%s, %s)", [source, target])
            old = dict(cursor.fetchall())
            if old[source] < amount:
                return False
            for account, balance in ((source, old[source] - amount), (target, old[target] + amount)):
                cursor.execute("UPDATE accounts SET balance = %s WHERE id = %s", [balance, account])
        return True

    def read(self) -> list[int]:
        with self.transaction() as cursor:
            cursor.execute("SELECT balance FROM accounts ORDER BY id")
            return [balance for (balance,) in cursor]

    def txn(self, steps: list[list[Any]]) -> list[list[Any]]:
        with self.transaction() as cursor:
            for step in steps:
                function, key, value = step
                if function == "r":
                    cursor.execute("SELECT items FROM lists WHERE id = %s", [key])
                    step[2] = (cursor.fetchone() or [None])[0]
                else:
                    cursor.execute("INSERT INTO lists VALUES (%s, %s) ON CONFLICT (id) "
                                   "DO UPDATE SET items = lists.items || excluded.items", [key, [value]])
        return steps

    def close(self) -> None:
        self.connection.close()


psycopg2.extensions.set_wait_callback(wait)
serve(Client, errors=(psycopg2.OperationalError, psycopg2.InterfaceError))
