# yaml-language-server: $schema=../scenario.schema.json
name: leader-restarts
about: >-
  n1 proposes to abort in its first ballot, and restarts when only n2 has accepted. It leads again, finds the votes at
  n3, and commits. Its new ballot must be higher than the old one, or n2 cannot tell which value is newer, and aborts.
  The client never receives the outcome of its only transaction, so `progress` is off.
protocol: paxos_commit
nodes: 5
duration: 3s
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: txn
  clients: 1
  operations:
    - { at: 1s, client: c1, txn: "[[:append 0 1] [:append 1 1]]" }
chaos:
  - { at: 1s, loss: 100%, only: Phase2a, on: [n1, n2], for: 100ms }
  - { at: 1.1s, loss: 100%, only: Inquiry, for: 600ms }
  - { at: 1.1s, cut: [n1, n3], for: 400ms }
  - { at: 1.3065s, crash: n1, for: 50ms }
  - { at: 1.7s, cut: [n1, n2], for: 1s }
  - { at: 1.7s, cut: [n1, n5], for: 1s }
progress: off
expect: pass
