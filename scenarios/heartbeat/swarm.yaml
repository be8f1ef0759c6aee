# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm group that `sweep --swarm` gives each seed its own faults, weather, variant and size.
protocol: heartbeat
with: { timeout: 3s }
nodes: 5
spares: 2
duration: 10s
settle: 40s
workload: { kind: membership, clients: 3, rate: 10/s }
