#!/bin/sh
# about: PostgreSQL on port 5432; POSTGRES_USER and POSTGRES_DB apply
# program: postgres
# installation: apt-get install postgresql
# stop_signal: SIGINT
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
export PGDATA=/data/pg PGHOST=/run PGUSER="${POSTGRES_USER:-postgres}"
export PGDATABASE="${POSTGRES_DB:-$PGUSER}"
prepare() {
  set -e
  initdb --username "$PGUSER" --auth trust --no-locale --encoding UTF8 --no-sync --wal-segsize 1 \
    >/dev/null
  echo 'host all all all trust' >>pg/pg_hba.conf
  printf '%s\n' "unix_socket_directories = '/run'" 'shared_buffers = 16MB' >>pg/postgresql.conf
  [ "$PGDATABASE" != postgres ] || [ $# != 0 ] || exit 0
  pg_ctl start --silent --options "-h '' -F"
  [ "$PGDATABASE" = postgres ] || createdb --maintenance-db postgres "$PGDATABASE"
  for file; do psql --quiet --no-psqlrc --set ON_ERROR_STOP=1 --file "$file"; done
  pg_ctl stop --silent
}
start() { exec postgres -h '*' "$@"; }
check() { exec pg_isready; }
