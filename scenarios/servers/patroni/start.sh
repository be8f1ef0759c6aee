#!/bin/sh
# Starts etcd and Patroni, which runs PostgreSQL. SYNCHRONOUS is the value of synchronous_mode.
cluster=
for member in $NODES; do cluster=$cluster${cluster:+,}$member=http://$member:2380; done
etcd --name "$NODE" --data-dir /data/etcd --initial-cluster "$cluster" --enable-v2 \
  --heartbeat-interval 400 --election-timeout 2000 --logger zap --log-level error \
  --listen-peer-urls "http://$ADDRESS:2380" --initial-advertise-peer-urls "http://$NODE:2380" \
  --listen-client-urls "http://$ADDRESS:2379" --advertise-client-urls "http://$NODE:2379" &
for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done
cat >/tmp/patroni.yml <<END
scope: main
name: $NODE
restapi: { listen: "$ADDRESS:8008", connect_address: "$NODE:8008" }
etcd: { host: "$NODE:2379" }
watchdog: { mode: "off" }
bootstrap:
  dcs:
    ttl: 10
    loop_wait: 2
    retry_timeout: 3
    synchronous_mode: $SYNCHRONOUS
    synchronous_mode_strict: $SYNCHRONOUS
    postgresql: { use_pg_rewind: true, parameters: { shared_buffers: 8MB } }
  initdb: [no-locale, wal-segsize: "1"]
  pg_hba: [host all all all trust, host replication all all trust]
postgresql:
  listen: "$ADDRESS:5432"
  connect_address: "$NODE:5432"
  data_dir: /data/pg
  parameters: { unix_socket_directories: /run }
  authentication: { superuser: { username: postgres }, replication: { username: replicator } }
  basebackup: { checkpoint: fast }
END
exec /usr/bin/patroni /tmp/patroni.yml
