# yaml-language-server: $schema=../scenario.schema.json
name: properties
about: Temporal properties that a cluster must satisfy while leaders crash and are isolated.
protocol: raft
variant: pre-vote
nodes: 5
duration: 30s
settle: 5s
network: { latency: 1ms..5ms, loss: 0.5% }
workload: { kind: kv, clients: 4, rate: 100/s, keys: 4 }
chaos:
  - { at: 5s, crash: leader, for: 3s }
  - { at: 12s, isolate: leader, for: 4s }
  - { at: 20s, crash: leader, for: 2s }
check:
  - { name: applies-what-is-committed, always: all(last_applied <= commit_index) }
  - { name: first-leader, eventually: { to: any(role == leader), within: 2s } }
  - { name: comes-back, leads_to: { from: fault crash, to: any(role == leader), within: 3s } }
  - name: one-leader-again
    leads_to: { from: count(role == leader) >= 2, to: count(role == leader) <= 1, within: 6s }
  - { name: two-lead-for-a-while, sometimes: count(role == leader) == 2 }
  - name: answers
    leads_to: { from: invoke operation and time < 25s, to: ok operation, within: 3s }
  - { name: hears-of-votes, sometimes: delivered RequestVote and not any(role == leader) }
