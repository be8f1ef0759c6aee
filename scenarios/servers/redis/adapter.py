"""A set in Redis, through redis-py. An operation succeeds once WAIT replicas have confirmed it."""
import os
from typing import Any

import redis.sentinel

from seedbed_adapter import TIMEOUT, serve

WAIT = int(os.environ.get("WAIT", "0"))


class Client:
    def __init__(self, node: str) -> None:
        sentinel = redis.sentinel.Sentinel([(node, 26379)], socket_timeout=TIMEOUT)
        self.primary = sentinel.master_for("main")
        self.primary.ping()

    def confirmed(self, commands: Any) -> Any:
        """Returns the result of the first command. WAIT covers only the writes of its own connection."""
        if WAIT == 0:
            return commands.execute()[0]
        result, *_, replicas = commands.wait(WAIT, int(TIMEOUT * 500)).execute()
        if replicas < WAIT:
            raise TimeoutError(f"{replicas} of {WAIT} replicas confirmed")
        return result

    def add(self, element: int) -> None:
        self.confirmed(self.primary.pipeline(transaction=False).sadd("set", element))

    def read(self) -> list[int]:
        # The write makes WAIT cover what was read, and makes a demoted primary reject the request.
        commands = self.primary.pipeline(transaction=False).smembers("set").incr("reads")
        return sorted(int(element) for element in self.confirmed(commands))

    def close(self) -> None:
        self.primary.connection_pool.disconnect()


serve(Client, errors=(redis.RedisError,))
