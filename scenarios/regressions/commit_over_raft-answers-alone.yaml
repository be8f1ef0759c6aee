name: answers-alone-27cddcc1
about: "Shrunk from answers-alone, seed 10: n4 aborts transaction n1@2.435s, which n1 has already committed"
protocol: commit_over_raft
mutant: answers-alone
with: { inquiry_timeout: 20ms }
groups:
  - { name: managers, count: 3 }
  - { name: shard-a, count: 1 }
duration: 2.5s
settle: 0s
seed: 12
network: { latency: 5ms }
disk: { sync: 5ms }
workload:
  kind: txn
  clients: 4
  operations:
    - { at: 2s, client: c2, txn: "[[:append 0 5] [:r 0 nil] [:append 0 7]]" }
chaos:
  - { at: 2s, partition: [[n1], [n2, n3, c1, c2, c3, c4]], for: 7s }
progress: off
expect: { violates: agreement }
