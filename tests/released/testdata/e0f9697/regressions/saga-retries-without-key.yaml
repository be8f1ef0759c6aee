name: retries-without-key-25538791
about: "Shrunken from retries-without-key, seed 1. n2 performed 'ship' of saga n3#0 again"
protocol: saga
mutant: retries-without-key
nodes: 2
duration: 224ms
settle: 0s
seed: 41
network: { latency: 2ms }
disk: { sync: 1ms }
workload:
  kind: workflow
  clients: 1
  operations:
    - { at: 100ms, client: c1, start: 0, value: 1 }
decisions:
  - { lose: Answer, from: n2, to: n1, sent: 116ms }
expect: { violates: exactly_once }
