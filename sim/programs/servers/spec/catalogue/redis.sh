#!/bin/sh
# about: Redis on port 6379, which by default takes only rare snapshots; with REDIS_REPAIR=yes, a damaged log is cut before each start
# program: redis-server
# installation: apt-get install redis-server
start() {
  # Redis does not start if a power failure has left zeros at the end of its log.
  [ "$REDIS_REPAIR" != yes ] || [ ! -d appendonlydir ] ||
    echo y | redis-check-aof --fix appendonlydir/*.manifest
  exec redis-server "$@" --protected-mode no
}
check() { redis-cli ping | grep -E 'PONG|NOAUTH'; }
