# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm group that `sweep --swarm` gives each seed its own faults, weather and size.
protocol: push_sum
nodes: 6
spares: 2
duration: 10s
settle: 60s
