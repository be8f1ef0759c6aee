#!/bin/sh
# There are three shards, each with one replica. n1 forms the cluster at its first boot.
if [ "$NODE" = n1 ] && [ ! -e nodes.conf ]; then
  # shellcheck disable=SC2046 # a list of addresses
  (sleep 0.5 && "$BIN-cli" --cluster create $(seq -f 127.0.1.%g:6379 6) --cluster-replicas 1 --cluster-yes) &
fi
exec "$BIN-server" --bind "$ADDRESS" --bind-source-addr "$ADDRESS" --protected-mode no --cluster-enabled yes \
  --cluster-node-timeout 2000 --appendonly yes --appendfsync always --save '' --repl-diskless-sync-delay 0
