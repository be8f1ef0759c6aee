about: An agent that is killed while it rewrites its tags never starts again.
protocol: servers
with:
  command: sh start.sh
  client: /usr/bin/python3 adapter.py
  warmup: 3s
nodes: 3
duration: 6s
workload: { kind: counter, clients: 3 }
chaos: [{ at: 4s, after: reaches "write /data/tags", sigkill: it, for: 10ms }]
