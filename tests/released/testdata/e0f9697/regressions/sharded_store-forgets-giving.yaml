name: forgets-giving-f3b44a2c
about: "Shrunken from forgets-giving, seed 1. n1 has shard 0 since epoch 2, and was given it once more, in 3"
protocol: sharded_store
mutant: forgets-giving
nodes: 3
spares: 1
duration: 2.013s
settle: 0s
seed: 1
network: { latency: 1ms }
disk: { sync: 1ms }
chaos:
  - { at: 1s, loss: 100%, on: [n1, n2, n3], only: Moved, for: 2s }
  - { at: 1s, remove_server: n2 }
  - { at: 1s, join: n4 }
  - { at: 2s, crash: n2, for: 10ms }
expect: { violates: one_owner }
