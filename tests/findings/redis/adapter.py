"""A set in one Redis server. An add succeeds once the server says that it is on disk."""
import redis

from seedbed_adapter import TIMEOUT, serve


class Client:
    def __init__(self, node):
        self.server = redis.Redis(node, socket_timeout=TIMEOUT, single_connection_client=True)

    def add(self, element):
        self.server.sadd("set", element)
        if self.server.execute_command("WAITAOF", 1, 0, 2000)[0] < 1:
            raise TimeoutError("not on disk")

    def read(self):
        return sorted(int(element) for element in self.server.smembers("set"))

    def close(self):
        self.server.close()


serve(Client, errors=(redis.RedisError,))
