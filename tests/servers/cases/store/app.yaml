about: One server with a lock and a history of changes.
protocol: servers
with:
  command: python3 -SB store.py
  client: python3 -SB client.py
  warmup: 200ms
  recovery: 3s
nodes: 1
duration: 2s
settle: 2s
workload: { kind: lock, clients: 3 }
