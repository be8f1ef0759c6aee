#!/bin/sh
# Like the official image: a first server on the Unix socket only runs the init scripts.
export PATH=/usr/lib/postgresql/15/bin:"$PATH"
if [ ! -e initialised ]; then pg_ctl -s start -o "-h ''"; psql -qc 'CREATE TABLE t (i int)'; pg_ctl -s stop; touch initialised; fi
exec postgres -h '*'
