about: The oracle n2 is elected again after n3, and goes on from the timestamps that it reserved first.
protocol: percolator
mutant: keeps-old-window
with: { timeout: 50ms, attempts: 8 }
nodes: 3
components: { gateway: { on: [n1, n2] }, oracle: { on: [n2, n3] } }
duration: 2s
calm: 12.5s
seed: 4
network: { latency: 20ms }
disk: { sync: 1ms }
workload:
  kind: txn
  clients: 1
  timeout: 3s
  backoff: 0s
  operations:
    - { at: 1s, client: c1, txn: "[[:append 0 11]]" }
    - { at: 2s, client: c1, txn: "[[:r 0 nil]]" }
chaos:
  - { at: 100ms, partition: [[n1, n3, n5], [n2, n4, n6]], for: 100ms }
  - { at: 100ms, partition: [[n1, n2, n5], [n3, n4, n6, n7]], for: 1s }
  - { at: 1.6s, partition: [[n2, n4, n6], [n1, n3, n5, n7]], for: 1s }
progress: off
expect: { violates: strong-snapshot-isolation }
