about: Registers on PySyncObj are linearizable.
protocol: servers
with:
  command: /usr/bin/python3 server.py
  client: python3 adapter.py
  warmup: 8s
  roles: { leader: became leader, follower: became follower }
  env: { COMPACT: "50" }
nodes: 3
duration: 20s
workload: { kind: kv, clients: 3 }
# It never syncs, so it promises nothing for these.
swarm: [{ chance: 100%, without: [crash, torn_write, disk_error, disk_full] }]
