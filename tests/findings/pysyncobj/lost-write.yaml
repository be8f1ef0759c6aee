about: A deposed leader acknowledges its uncommitted writes while it receives a snapshot.
protocol: servers
with:
  command: /usr/bin/python3 -W ignore server.py
  client: python3 adapter.py
  warmup: 2s
  padding: 600
  roles: { leader: became leader, follower: became follower }
  env: { COMPACT: "10", CHUNK: "1000", ADAPTER_TIMEOUT: "10" }
nodes: 3
duration: 10s
settle: 3s
seed: 4  # About a third of the seeds fail.
network: { latency: 1ms..5ms, bandwidth: 10Mbps }
workload: { kind: kv, clients: 3, keys: 30, timeout: 10s, mix: { read: 20%, write: 80% } }
chaos: [{ at: 3s, isolate: leader, for: 4500ms }]
