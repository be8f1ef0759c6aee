name: presumes-prepared-92722ce7
about: "Shrunken from presumes-prepared, seed 1. n3 commits n3@106ms, and n5 has not voted yes"
protocol: paxos_commit
mutant: presumes-prepared
nodes: 5
duration: 417ms
settle: 0s
seed: 1
network: { latency: 2ms }
disk: { sync: 1ms }
workload:
  kind: bank
  clients: 4
  accounts: 30
  operations:
    - { at: 100ms, client: c3, transfer: "{:from 12, :to 3, :amount 10}" }
decisions:
  - { lose: Prepare, from: n3, to: n5, sent: 110ms, nth: 1 }
expect: { violates: unanimity }
