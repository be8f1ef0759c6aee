about: An embedded database keeps its commits through any failure of the power or the disk.
protocol: servers
with:
  command: node host.mjs
  client: /usr/bin/python3 -S adapter.py
  env: { STORE: ladybug }
  warmup: 1s
nodes: 1
duration: 8s
workload: { kind: set, clients: 1, reads: 2% }
