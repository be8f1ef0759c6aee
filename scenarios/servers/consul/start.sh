#!/bin/sh
# Starts one Consul server. It gossips over UDP and runs Raft over TCP.
for peer in $NODES; do set -- "$@" -retry-join "$peer"; done
exec consul agent -server -node "$NODE" -data-dir /data/consul -bind "$ADDRESS" -client "$ADDRESS" \
  -bootstrap-expect "$(echo "$NODES" | wc -w)" -retry-interval 1s "$@" \
  -hcl 'disable_update_check = true' -hcl 'performance { raft_multiplier = 1 }'
