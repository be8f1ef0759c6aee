about: One server for the workload that `with.env.KIND` names.
protocol: servers
with:
  command: python3 -S services.py
  client: python3 -S services.py client
  warmup: 500ms
nodes: 1
duration: 4s
settle: 4s
workload: { kind: set, clients: 1 }
