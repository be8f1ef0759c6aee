# yaml-language-server: $schema=../../scenario.schema.json
name: clears-vote
about: n3 and n4 lag behind, elect n1, refuse its first entries, and take back their votes; then n2's request of the same term arrives.
protocol: raft
mutant: clears-vote
nodes: 5
duration: 5s
settle: 5s
network: { latency: 1ms }
disk: { sync: 1ms }
workload: { kind: kv, clients: 4, rate: 100/s, keys: 3 }
chaos:
  - { at: 1ms, campaign: n5 }
  - { at: 1s, loss: 100%, on: [n3, n4], only: AppendEntries, for: 100ms }
  - { at: 1.1s, crash: n5, for: 500ms }
  - { at: 1.1s, one_way: { from: n1, to: n2 }, for: 50ms }
  - { at: 1.1s, delay: 3.2ms..4.8ms, on: n2, only: RequestVote, for: 10ms }
  - { at: 1.1001s, campaign: [n1, n2] }
expect: { violates: election_safety }
