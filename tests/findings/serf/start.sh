#!/bin/sh
for peer in ${NODES:?}; do [ "$peer" = "${NODE:?}" ] || set -- "$@" -retry-join "$peer"; done
exec serf agent -node "$NODE" -bind "$ADDRESS" -rpc-addr "$ADDRESS:7373" -snapshot /data/snapshot -rejoin \
  -tags-file /data/tags -retry-interval 1s "$@"
