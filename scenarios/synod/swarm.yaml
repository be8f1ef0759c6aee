# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm group that `sweep --swarm` gives each seed its own faults, weather, variant and size.
protocol: synod
nodes: 5
spares: 2
duration: 6s
settle: 5s
workload: { kind: kv, clients: 3, rate: 20/s, keys: 3, timeout: 2s }
swarm:
  # The members change again and again, while some replicas do not hear of it.
  - chance: 12%
    set: { with.alpha: 16 }
    chaos:
      - { at: 0s..1s, join: all }
      - every: 100ms..700ms
        one_of: [{ change_membership: majority }, { change_membership: random(40%) }, { add_server: random }, { remove_server: random }]
      - { every: 300ms..1500ms, isolate: random, for: 100ms..1s }
  # Rival proposers leave different values behind in the same slots.
  - chance: 20%
    chaos:
      - { every: 20ms..200ms, campaign: random }
      - { every: 300ms..1s, loss: 50%, only: Accept, for: 300ms }
