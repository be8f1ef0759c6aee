#!/bin/sh
# Starts a PostgreSQL server. COMMIT is the value of synchronous_commit.
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
exec postgres -D /data/pg -h "$ADDRESS" -k /run -c shared_buffers=16MB -c "synchronous_commit=$COMMIT"
