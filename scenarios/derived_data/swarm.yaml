# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: Calm views that `sweep --swarm` gives each seed its own faults, weather, settings and number of nodes.
protocol: derived_data
nodes: 5
duration: 10s
settle: 20s
workload: { kind: kv, clients: 4, rate: 30/s, keys: 6, timeout: 2s }
