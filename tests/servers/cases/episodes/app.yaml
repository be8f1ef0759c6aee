# A set that takes a second to start, and creates a file at its first use.
protocol: servers
with:
  command: echo booting; sleep 0.9; python3 -SB server.py
  client: python3 -SB adapter.py
  warmup: 1s
  recovery: 3s
  env: { ATOMIC: 1 }
nodes: 1
duration: 8s
settle: 2s
workload: { kind: set, clients: 1 }
