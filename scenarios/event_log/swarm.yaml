# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm log that `sweep --swarm` gives each seed its own faults, weather, settings and number of nodes.
protocol: event_log
nodes: 7
with: { partitions: 3, broker_timeout: 2s, session: 3s, lag: 2s, compatible: full }
duration: 10s
settle: 10s
workload: { kind: messages, clients: 4, rate: 20/s, timeout: 5s }
swarm:
  # `acks: leader` loses confirmed records when a leader changes, which `delivered` reports.
  - { chance: 5%, set: { with.acks: leader, with.replicas: 1, with.in_sync: 1 } }
  - { chance: 3%, set: { with.acks: leader, with.broker_timeout: 9s, nodes: 6 }, without: [faults, network] }
  - chance: 10%
    set: { nodes: 7, with.brokers: 3, with.producers: 1, with.groups: 1, with.session: 3s }
    chaos: [{ at: 6s, kill: consumer }]
  - chance: 10%
    set: { nodes: 6, with.brokers: 3, with.producers: 1, with.replicas: 3, with.in_sync: 2 }
    chaos: [{ at: 6s, kill: n2 }]
  # Most drawn outages end before the controller replaces a leader.
  - chance: 30%
    set: { with.broker_timeout: 1s, with.lag: 1s }
    chaos:
      - every: 300ms..1.5s
        one_of:
          - { crash: random(1 broker), for: 1s..2s }
          - { isolate: random(1 broker), for: 1s..2s }
          - { one_way: { from: random(1 broker), to: brokers }, for: 1s..2s }
