#!/bin/sh
# Starts a Redis server and a Sentinel. n1 is the first primary. Both programs rewrite their
# configuration files when the primary changes, so these are written only at the first boot.
if [ ! -f configured ]; then
  cat >redis.conf <<END
bind $ADDRESS
protected-mode no
appendonly yes
appendfsync always
repl-diskless-sync-delay 0
END
  [ "$NODE" = n1 ] || echo "replicaof 127.0.1.1 6379" >>redis.conf
  cat >sentinel.conf <<END
bind $ADDRESS
sentinel monitor main 127.0.1.1 6379 2
sentinel down-after-milliseconds main 1000
sentinel failover-timeout main 3000
END
  sync && touch configured && sync
fi
grep -q ^replicaof redis.conf || echo "starting as the primary"
# Redis does not start if a power failure has left zeros at the end of its log.
[ ! -d appendonlydir ] || echo y | redis-check-aof --fix appendonlydir/appendonly.aof.manifest
{ redis-server /data/redis.conf; kill $$; } &  # Redis exits after a disk error. The node must then restart.
exec redis-sentinel /data/sentinel.conf
