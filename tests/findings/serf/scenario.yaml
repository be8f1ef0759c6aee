about: A counter in the tags of Serf's agents keeps its sum.
protocol: servers
with:
  command: sh start.sh
  client: /usr/bin/python3 adapter.py
  warmup: 3s
nodes: 3
duration: 20s
workload: { kind: counter, clients: 3 }
# It never syncs, so it promises nothing for these.
swarm: [{ chance: 100%, without: [crash, torn_write, disk_error, disk_full] }]
