#!/bin/sh
# Starts one member of a dqlite cluster, with the key-value server that go-dqlite provides as a demo.
# n1 founds the cluster, and the others join it in turn.
if [ "$NODE" != n1 ]; then
  set -- --join n1:9000
  [ -d dqlite ] || sleep "${NODE#n}"
fi
exec dqlite-demo --api "$ADDRESS:8000" --db "$ADDRESS:9000" --dir /data/dqlite "$@"
