# yaml-language-server: $schema=../../scenario.schema.json
name: decides-early
about: >-
  A coordinator sends a commit decision before its group has replicated the decision record, and crashes. The next
  leader presumes that the transaction was aborted.
protocol: commit_over_raft
mutant: decides-early
with: { batch_delay: 20ms }
groups:
  - { name: managers, count: 3 }
  - { name: shard-a, count: 1 }
  - { name: shard-b, count: 1 }
duration: 10s
settle: 5s
seed: 22
network: { latency: 1ms..5ms, loss: 3% }
workload: { kind: txn, clients: 4, rate: 60/s, keys: 24, backoff: 0s }
chaos:
  - { id: crashes, every: 1s..2s, from: 1s, until: 9s, crash: coordinator, for: 500ms..1s }
expect: { violates: agreement }
