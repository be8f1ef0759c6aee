#!/bin/sh
# Starts one member of an etcd cluster, with etcd's default timeouts. ETCD names the binary.
etcd=${ETCD:-etcd}
if ! command -v "$etcd" >/dev/null; then
  echo "$etcd: not found; run 'apt-get install etcd-server', or set with.env.ETCD to an absolute path" >&2
  exit 127
fi
members=${MEMBERS:-$NODES}
# A new member must name exactly those that the cluster has, although other changes may be in progress.
if [ -n "$ADDED" ] && [ ! -d /data/etcd/member/wal ]; then
  peers=$(for member in $members; do [ "$member" = "$NODE" ] || echo "$member:2379"; done | paste -sd ,)
  list=$(etcdctl --endpoints "$peers" --command-timeout 1s member list) &&
    members=$(echo "$list" | sed 's|.*http://\([^:]*\):2380.*|\1|')
fi
cluster=
for member in $members; do cluster=$cluster${cluster:+,}$member=http://$member:2380; done
exec "$etcd" --name "$NODE" --data-dir /data/etcd --logger zap --initial-cluster "$cluster" \
  ${ADDED:+--initial-cluster-state existing} \
  --listen-peer-urls "http://$ADDRESS:2380" --initial-advertise-peer-urls "http://$NODE:2380" \
  --listen-client-urls "http://$ADDRESS:2379" --advertise-client-urls "http://$NODE:2379"
