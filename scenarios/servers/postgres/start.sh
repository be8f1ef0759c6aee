#!/bin/sh
# Starts a PostgreSQL server. COMMIT is the value of synchronous_commit.
set -e
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
if [ ! -f initialized ]; then
  rm -rf pg
  initdb --pgdata /data/pg --username postgres --auth trust --no-locale --no-sync --wal-segsize 1
  echo 'host all all 127.0.0.0/8 trust' >>pg/pg_hba.conf
  echo 'CREATE TABLE elements (element bigint PRIMARY KEY)' | postgres --single -F -D /data/pg postgres
  sync && touch initialized && sync
fi
exec postgres -D /data/pg -h "$ADDRESS" -k /run -c shared_buffers=16MB -c "synchronous_commit=$COMMIT"
