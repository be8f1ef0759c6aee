name: figure-8-4214a5c7
about: Figure 8 of the Raft paper. A leader commits an entry of an earlier term by counting replicas, and a later leader lacks it.
protocol: raft
mutant: commits-old-terms
with: { max_entries: 1 }
nodes: 3
duration: 2s
settle: 0s
seed: 13
network: { latency: 5ms }
disk: { sync: 1ms }
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 500ms, client: c1, write: 0, value: 1 }
chaos:
  - { at: 500ms, isolate: n2, for: 400ms }
  - { at: 665ms, isolate: n3, for: 800ms }
  - { at: 1.129s, isolate: n2, for: 800ms }
expect: { violates: leader_completeness }
