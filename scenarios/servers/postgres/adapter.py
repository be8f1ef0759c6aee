"""A set as a table in PostgreSQL, through psycopg2."""
import select
from typing import Any

import psycopg2

from seedbed_adapter import TIMEOUT, serve


def wait(connection: Any) -> None:
    """libpq has no timeout for queries, and a server that has lost power does not close its connections."""
    while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
        reads = state == psycopg2.extensions.POLL_READ
        if not any(select.select([connection] if reads else [], [] if reads else [connection], [], TIMEOUT)):
            raise TimeoutError("no response")


class Client:
    def __init__(self, node: str) -> None:
        self.connection = psycopg2.connect(host=node, user="postgres", sslmode="disable")
        self.connection.autocommit = True

    def add(self, element: int) -> None:
        self.connection.cursor().execute("INSERT INTO elements VALUES (%s)", [element])

    def read(self) -> list[int]:
        cursor = self.connection.cursor()
        cursor.execute("SELECT element FROM elements ORDER BY element")
        return [element for (element,) in cursor]

    def close(self) -> None:
        self.connection.close()


psycopg2.extensions.set_wait_callback(wait)
serve(Client, errors=(psycopg2.OperationalError, psycopg2.InterfaceError))
