# yaml-language-server: $schema=../../scenario.schema.json
name: answers-alone
about: >-
  A deposed coordinator receives an inquiry about a transaction that its successor started. The deposed coordinator has
  no record of the transaction, and so reports it as aborted.
protocol: commit_over_raft
mutant: answers-alone
groups:
  - { name: managers, count: 3 }
  - { name: shard-a, count: 1 }
  - { name: shard-b, count: 1 }
with: { inquiry_timeout: 20ms, vote_timeout: 300ms }
duration: 10s
settle: 5s
seed: 10
network: { latency: 1ms..5ms, loss: 1% }
workload: { kind: txn, clients: 4, rate: 30/s, keys: 40 }
chaos:
  - { at: 2s, partition: [[n1], [n2, n3, c1, c2, c3, c4]], for: 7s }
expect: { violates: agreement }
