"""A read that fills the cache races with a write, and leaves a stale value."""
import os

import redis
from web import FIXED, serve, transaction

cache = redis.Redis("cache", socket_timeout=3, decode_responses=True)
FILL = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2], 'EX', 600) end"


def handle(method, what, key):
    if method == "PUT":
        with transaction() as sql:
            ((version,),) = sql(
                "UPDATE prices SET version = version + 1 WHERE id = %s RETURNING version", key
            )
        cache.delete(key)
        return 200, str(version)
    if (value := cache.get(key)) and value.isdigit():
        return 200, value
    if FIXED:
        cache.set(key, lease := "lease" + os.urandom(8).hex(), ex=5)
    with transaction() as sql:
        ((version,),) = sql("SELECT version FROM prices WHERE id = %s", key)
    if FIXED:
        cache.eval(FILL, 1, key, lease, version)
    else:
        cache.set(key, version, ex=600)
    return 200, str(version)


serve(handle)
