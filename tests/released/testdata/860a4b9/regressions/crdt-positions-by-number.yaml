name: positions-by-number-9d3c30f1
about: "Shrunken from positions-by-number, seed 1. edit 1 of n1 stands before edit 1 of n2 on n2, and behind it on n1"
protocol: crdt
mutant: positions-by-number
with: { type: text }
nodes: 2
duration: 200ms
settle: 0s
seed: 15
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: documents
  clients: 2
  operations:
    - { at: 100ms, client: c2, add: 24 }
    - { at: 100ms, client: c1, add: 12 }
expect: { violates: order_kept }
