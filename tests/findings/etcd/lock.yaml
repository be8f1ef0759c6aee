about: A set that is changed only while etcd's lock is held loses no element.
protocol: servers
with:
  command: sh ../../../scenarios/servers/etcd/start.sh
  client: /usr/bin/python3 lock.py
  env: { ETCD: etcd, FENCE: 0, ADAPTER_TIMEOUT: 4 }
  roles: { leader: became leader at, follower: became follower at, candidate: became candidate at }
  warmup: 2s
  recovery: 6s
nodes: 3
duration: 15s
settle: 6s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: set, clients: 3 }
