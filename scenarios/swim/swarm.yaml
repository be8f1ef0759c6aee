# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm group that `sweep --swarm` gives each seed its own faults, weather, variant and size.
protocol: swim
with: { period: 400ms, ping_timeout: 150ms, sync: 1s }
nodes: 5
spares: 2
duration: 15s
settle: 40s
workload: { kind: membership, clients: 3, rate: 10/s }
