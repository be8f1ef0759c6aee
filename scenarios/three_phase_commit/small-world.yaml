# yaml-language-server: $schema=../scenario.schema.json
name: small-world
about: >-
  For `seedbed exhaust`. One transaction writes at n2 and n3, with a crash. The protocol assumes that a timeout means a
  failure, so timers are synchronous.
protocol: three_phase_commit
nodes: 3
duration: 5s
workload:
  kind: txn
  clients: 1
  operations:
    - { at: 1s, client: c1, txn: "[[:append 0 1] [:append 1 1]]" }
exhaust: { timeouts: 4, crashes: 1, synchronous: true }
