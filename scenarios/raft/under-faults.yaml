# yaml-language-server: $schema=../scenario.schema.json
name: under-faults
about: Raft stays linearizable through message loss, partitions and crashes. The run evaluates every check.
protocol: raft
variant: stable
nodes: 5
duration: 15s
network: { latency: 1ms..5ms, loss: 1% }
clocks: { drift: 200ppm }
workload: { kind: kv, clients: 4, rate: 50/s }
chaos:
  - { at: 3s, isolate: leader, for: 2s }
  - { at: 7s, partition: halves, for: 2s }
  - { at: 11s, crash: all, for: 1s }
calm: auto   # A final phase without faults, in which the cluster must recover.
rules: true  # Checks each step of the protocol, as well as its guarantees.
