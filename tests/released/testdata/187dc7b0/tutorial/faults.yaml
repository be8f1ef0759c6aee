about: The same store with message loss, crashes and partitions.
protocol: raft
nodes: 3
duration: 20s
network: { latency: 1ms..5ms, loss: 1% }
workload: { kind: kv, clients: 4, rate: 50/s }
chaos:
  - { at: 3s, isolate: leader, for: 2s }
  - { at: 8s, crash: leader, for: 1s }
  - { every: 2s..3s, from: 10s, until: 16s, partition: halves, for: 1s }
calm: auto
