name: applies-twice-4c0dcd25
about: "Shrunken from applies-twice, seed 1. n3 knows {1:1} as before, and now reads [5]"
protocol: crdt
mutant: applies-twice
nodes: 3
duration: 100ms
settle: 0s
seed: 2
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: documents
  clients: 1
  operations:
    - { at: 10ms, client: c1, add: 5 }
expect: { violates: merges_once }
