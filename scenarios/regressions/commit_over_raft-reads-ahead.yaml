name: reads-ahead-aa861b88
about: "Shrunk from reads-ahead, seed 6: n4 read its own uncommitted marker at position 1 of the journal, where its group has a prepare record"
protocol: commit_over_raft
mutant: reads-ahead
groups:
  - { name: managers, count: 1 }
  - { name: shard, count: 3 }
duration: 4.596s
settle: 0s
seed: 6
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: txn
  clients: 1
  operations:
    - { at: 4.58s, client: c1, txn: "[[:r 0 nil] [:r 0 nil] [:append 0 35] [:append 0 36]]" }
chaos:
  - { at: 3.09s, isolate: n4, for: 1.5s }
progress: off
expect: { violates: one_journal }
