"""A set as a table in PostgreSQL. Writes go to the primary, and reads also to this client's node."""
import select
from typing import Any

import psycopg2

from seedbed_adapter import NODES, TIMEOUT, serve


def wait(connection: Any) -> None:
    """libpq has no timeout for queries, and a server that has lost power does not close its connections."""
    while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
        reads = state == psycopg2.extensions.POLL_READ
        if not any(select.select([connection] if reads else [], [] if reads else [connection], [], TIMEOUT)):
            raise TimeoutError("no response")


def connect(hosts: list[str], kind: str) -> Any:
    connection = psycopg2.connect(host=",".join(hosts), target_session_attrs=kind, user="postgres",
                                  sslmode="disable")
    connection.autocommit = True
    return connection.cursor()


class Client:
    def __init__(self, node: str) -> None:
        self.member = connect([node], "any")
        self.primary = connect([node, *NODES], "read-write")
        self.primary.execute("CREATE TABLE IF NOT EXISTS elements (element bigint PRIMARY KEY)")

    def add(self, element: int) -> None:
        self.primary.execute("INSERT INTO elements VALUES (%s)", [element])

    def read(self) -> list[int]:
        # A demoted primary shows the rows whose commits it has cancelled, until it is rewound.
        # Patroni does not promise to keep those, so a row counts only if the primary has it too.
        for cursor in self.member, self.primary:
            cursor.execute("SELECT element FROM elements")
        return sorted(element for (element,) in set(self.member) & set(self.primary))

    def close(self) -> None:
        self.member.connection.close()
        self.primary.connection.close()


psycopg2.extensions.set_wait_callback(wait)
serve(Client, errors=(psycopg2.Error,))
