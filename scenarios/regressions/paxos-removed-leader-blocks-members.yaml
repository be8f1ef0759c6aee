# yaml-language-server: $schema=../scenario.schema.json
name: removed-leader-blocks-members
about: >-
  n2 does not know that it was removed, and leads with its own promise alone. It needs the vote of n1, which has none
  after its restart. n3 must not follow n2, or the heartbeats of n2 keep the only member from leading.
protocol: paxos
with: { alpha: 8, phase1_quorum: 1 }
nodes: 3
duration: 8s
network: { latency: 1ms }
workload: { kind: kv, clients: 1, rate: 20/s }
progress: { within: 3s }
chaos:
  - { at: 0.5s, campaign: n1 }
  - { at: 1s, change_membership: n3 }
  - { at: 1.2s, crash: n1, for: 100ms }
  - { at: 1.2s, crash: n2, for: 100ms }
expect: pass
