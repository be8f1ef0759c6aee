about: Registers in etcd are linearizable.
protocol: servers
with:
  command: sh ../../../scenarios/servers/etcd/start.sh
  client: /usr/bin/python3 ../../../scenarios/servers/etcd/adapter.py
  env: { ETCD: etcd, READS: linearizable }
  roles: { leader: became leader at, follower: became follower at, candidate: became candidate at }
  warmup: 2s
  recovery: 6s
nodes: 3
duration: 15s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: kv, clients: 3, keys: 2 }
