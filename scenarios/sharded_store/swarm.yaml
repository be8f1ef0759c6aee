# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm store that `sweep --swarm` gives each seed its own faults, weather, placement and size.
protocol: sharded_store
nodes: 5
spares: 2
duration: 10s
settle: 5s
workload: { kind: kv, clients: 3, rate: 20/s, keys: 3, timeout: 2s }
