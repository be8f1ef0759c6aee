#!/bin/sh
# Creates the database and its table.
set -e
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
initdb --pgdata /data/pg --username postgres --auth trust --no-locale --no-sync --wal-segsize 1
echo 'host all all all trust' >>pg/pg_hba.conf
echo 'CREATE TABLE elements (element bigint PRIMARY KEY)' | postgres --single -F -D /data/pg postgres
