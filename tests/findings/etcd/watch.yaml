about: Watches deliver every change, with frequent snapshots and with compactions.
protocol: servers
with:
  command: sh ../../../scenarios/servers/etcd/start.sh
  client: /usr/bin/python3 ../../../scenarios/servers/etcd/workloads/adapter.py
  env: { ETCD: etcd, ETCD_SNAPSHOT_COUNT: 20 }
  actions: { compact: sh ../../../scenarios/servers/etcd/workloads/compact.sh }
  roles: { leader: became leader at, follower: became follower at, candidate: became candidate at }
  warmup: 2s
  recovery: 6s
nodes: 3
duration: 15s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: watch, clients: 3 }
