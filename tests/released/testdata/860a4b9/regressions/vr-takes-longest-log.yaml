name: takes-longest-log-676eb0ea
about: "Shrunken from takes-longest-log, seed 1. n1 has executed @0 n4#0 write k0=3 as operation 1, and another replica @1 n5#0 cas k0 2->1"
protocol: vr
mutant: takes-longest-log
nodes: 3
duration: 2s
settle: 500ms
seed: 3
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 1.8s, client: c2, cas: 0, expected: 2, value: 1 }
    - { at: 2s, client: c1, write: 0, value: 3 }
chaos:
  - { at: 1.6s, isolate: n1, for: 1s }
  - { at: 1.8s, change_view: n3 }
  - { at: 1.9s, change_view: n2 }
expect: { violates: agreement }
