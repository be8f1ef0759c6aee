# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: Calm tables that `sweep --swarm` gives each seed its own faults, weather, tenancy and size.
protocol: shared_tables
nodes: 5
duration: 6s
settle: 4s
workload: { kind: tables, clients: 4, rate: 40/s }
swarm:
  - chance: 4%  # Reads must go on with the other copy.
    set: { nodes: 6, with.copies: 2 }
    chaos: [{ at: 1s..5s, kill: random }]
