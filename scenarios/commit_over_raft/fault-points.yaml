# yaml-language-server: $schema=../scenario.schema.json
name: fault-points
about: Fault points trigger rare but legal behaviour, while groups occasionally lose a server.
protocol: commit_over_raft
groups:
  - { name: managers, count: 3 }
  - { name: shard-a, count: 3 }
  - { name: shard-b, count: 3 }
duration: 35s
settle: 5s
network: { latency: 1ms..5ms }
fault_points: { chance: 5% }
workload: { kind: bank, clients: 6, rate: 60/s, accounts: 24 }
