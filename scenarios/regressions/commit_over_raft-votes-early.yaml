name: votes-early-8e1a14b6
about: "Shrunk from votes-early, seed 2: transaction n1@1.687s was committed, but n2 voted yes and has no record of the transaction"
protocol: commit_over_raft
mutant: votes-early
groups:
  - { name: managers, count: 1 }
  - { name: shard-a, count: 1 }
duration: 1.9s
settle: 0s
seed: 2
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: bank
  clients: 1
  accounts: 12
  operations:
    - { at: 1s, client: c1, transfer: "{:from 11, :to 10, :amount 15}" }
    - { at: 1.686s, client: c1, transfer: "{:from 7, :to 5, :amount 8}" }
chaos:
  - { at: 1.691s, crash: n2, for: 50ms }
progress: off
expect: { violates: votes_survive }
