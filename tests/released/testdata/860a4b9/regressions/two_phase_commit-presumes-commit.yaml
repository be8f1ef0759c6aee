name: presumes-commit-27cddcc1
about: "Shrunken from presumes-commit, seed 1. n3 commits n1@106ms, and n2 has aborted it"
protocol: two_phase_commit
mutant: presumes-commit
with: { presumed_abort: true }
nodes: 3
duration: 317ms
settle: 0s
seed: 29
network: { latency: 2ms }
disk: { sync: 1ms }
workload:
  kind: bank
  clients: 1
  accounts: 12
  balance: 10
  operations:
    - { at: 100ms, client: c1, transfer: "{:from 0, :to 3, :amount 12}" }
decisions:
  - { lose: Decision, from: n1, to: n3, sent: 114ms, nth: 1 }
expect: { violates: agreement }
