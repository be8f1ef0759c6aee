name: etcd-watch
about: Watches deliver every change through a failover. A swarm adds compactions and snapshots.
protocol: servers
with:
  command: sh ../start.sh
  client: /usr/bin/python3 adapter.py
  env: { ETCD_SNAPSHOT_COUNT: 20 }
  actions:
    compact: sh compact.sh
    defragment: etcdctl --endpoints $NODE:2379 defrag
  needs:
    etcd: apt-get install etcd-server
    etcdctl: apt-get install etcd-client
  roles: { leader: became leader at, follower: became follower at, candidate: became candidate at }
  warmup: 2s
nodes: 3
duration: 12s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: watch, clients: 3 }
chaos:
  - { at: 3s..4s, crash: leader, for: 2s }
  - { at: 8s..10s, action: defragment, on: random }
