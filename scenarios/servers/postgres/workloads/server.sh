#!/bin/sh
# With `install`, creates the database. Otherwise starts the server. PGBIN is the folder of its programs.
set -e
for folder in /usr/lib/postgresql/*/bin ${PGBIN-}; do PATH=$folder:$PATH; done
[ "${1-}" = install ] || exec postgres -D /data/pg -h "$ADDRESS" -k /run -c shared_buffers=16MB
initdb --pgdata /data/pg --username postgres --auth trust --no-locale --no-sync --wal-segsize 1
echo 'host all all all trust' >>pg/pg_hba.conf
postgres --single -F -D /data/pg postgres <<END
CREATE TABLE lists (id int PRIMARY KEY, items int[])
CREATE TABLE accounts (id int PRIMARY KEY, balance int)
INSERT INTO accounts SELECT generate_series(0, ${ACCOUNTS:-0} - 1), ${BALANCE:-0}
END
