name: etcd-lock
about: A key with a lease is a lock, and the revision that created it is a fencing token.
protocol: servers
with:
  command: sh ../start.sh
  client: /usr/bin/python3 adapter.py
  needs: { etcd: apt-get install etcd-server }
  roles: { leader: became leader at, follower: became follower at, candidate: became candidate at }
  warmup: 2s
nodes: 3
duration: 12s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: lock, clients: 3, lease: 2s }
chaos:
  - { at: 3s..4s, isolate: leader, for: 3s }
  - { at: 8s..10s, crash: all, for: 500ms }
