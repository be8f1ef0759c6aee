name: decides-early-27cddcc1
about: "Shrunk from decides-early, seed 22: n3 aborts transaction n1@2.1411s, which n1 has already committed"
protocol: commit_over_raft
mutant: decides-early
with: { batch_delay: 20ms }
groups:
  - { name: managers, count: 2 }
  - { name: shard-a, count: 1 }
duration: 2.952s
settle: 0s
seed: 103
network: { latency: 2ms }
disk: { sync: 1ms }
workload:
  kind: txn
  clients: 1
  backoff: 0s
  operations:
    - { at: 1s, client: c1, txn: "[[:r 29 nil]]" }
    - { at: 2.1391s, client: c1, txn: "[[:append 31 649] [:append 26 650] [:append 35 651]]" }
chaos:
  - { at: 2.151s, crash: n2, for: 600ms }
decisions:
  - { lose: Decision, from: n2, to: n3, sent: 2.1501s, nth: 2 }
progress: off
expect: { violates: agreement }
