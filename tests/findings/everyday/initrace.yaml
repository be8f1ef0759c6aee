about: A health check passes against the temporary server that runs the init scripts.
protocol: servers
with: { env: { PGDATA: /data/pg, PGHOST: /run, PGUSER: postgres }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - name: db
    install: "/usr/lib/postgresql/15/bin/initdb -U postgres -A trust --no-sync --wal-segsize 1 >/dev/null && echo 'host all all all trust' >>pg/pg_hba.conf && echo \"unix_socket_directories='/run'\" >>pg/postgresql.conf"
    command: sh initdb.sh
    healthcheck: { test: /usr/lib/postgresql/15/bin/pg_isready, interval: 1s, retries: 30 }
  - { name: migrate, command: "/usr/lib/postgresql/15/bin/psql -h db -c 'select 1'", restart: "no", depends_on: { db: service_healthy } }
  - { name: web, like: stub, depends_on: { migrate: service_completed_successfully } }
duration: 5s
workload: { kind: http, requests: "GET http://web/" }
slo: { amplification: 50 }
