protocol: servers
with:
  command: python3 -SB server.py
  client: python3 -SB adapter.py
  warmup: 1s
  audits_episodes: true
  ends_early: true
nodes: 1
settle: 2s
workload: { kind: queue, clients: 1, dequeues: 0% }
chaos:
  - { episode: 1, at: 8s, pause: n1, for: 9ms }
  - { episode: 2, at: 1s, pause: n1, for: 9ms }
