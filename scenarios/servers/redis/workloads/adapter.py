"""A queue as a list in one Redis server."""
import redis

from seedbed_adapter import TIMEOUT, serve


class Client:
    def __init__(self, node: str) -> None:
        self.server = redis.Redis(node, socket_timeout=TIMEOUT, single_connection_client=True)

    def enqueue(self, message: int) -> None:
        self.server.rpush("queue", message)

    def dequeue(self) -> int | None:
        message = self.server.lpop("queue")
        return None if message is None else int(message)

    def close(self) -> None:
        self.server.close()


serve(Client, errors=(redis.RedisError,))
