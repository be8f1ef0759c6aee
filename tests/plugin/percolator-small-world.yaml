about: Two transactions with two keys. One oracle runs, because a lease means nothing while clocks stand still.
protocol: percolator
with: { ttl: 0s, attempts: 1 }
nodes: 3
components:
  gateway: { on: [n1, n2] }
  oracle: { on: [n3] }
duration: 2s
workload:
  kind: txn
  clients: 2
  operations:
    - { at: 1s, client: c1, txn: "[[:append 0 1] [:append 1 2]]" }
    - { at: 1s, client: c2, txn: "[[:append 1 3] [:r 1 nil]]" }
exhaust: { timeouts: 1, timers: [CallTimeout] }
