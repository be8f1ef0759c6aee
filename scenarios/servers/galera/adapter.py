"""Registers as the rows of a table in MariaDB, through PyMySQL. Every member accepts writes."""
from typing import Any

import pymysql

from seedbed_adapter import TIMEOUT, serve


class Client:
    def __init__(self, node: str) -> None:
        self.connection = pymysql.connect(host=node, user="test", database="test", autocommit=True,
                                          connect_timeout=TIMEOUT, read_timeout=TIMEOUT)
        self.cursor = self.connection.cursor()

    def read(self, key: int) -> Any:
        self.cursor.execute("SELECT value FROM registers WHERE id = %s", [key])
        return self.cursor.fetchone()[0] if self.cursor.rowcount else None

    def write(self, key: int, value: int | None) -> None:
        self.cursor.execute("INSERT INTO registers VALUES (%s, %s) ON DUPLICATE KEY UPDATE value = %s",
                            [key, value, value])

    def close(self) -> None:
        self.connection.close()


serve(Client, errors=(pymysql.Error,))
