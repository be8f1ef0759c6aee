# yaml-language-server: $schema=../../scenario.schema.json
name: messages-7-wide-area
about: >-
  The cost of a request with 7 replicas and the default timeouts. A request takes a fifth of the client's timeout, and the
  client must not send it again.
protocol: pbft
nodes: 7
with: { checkpoint: 10000, window: 20000 }
network: { latency: 40ms }
disk: { sync: 0ms }
duration: 20s
workload: { kind: kv, clients: 1, think_time: 100ms, mix: { read: 50%, write: 50% } }
published:
  source: "Castro and Liskov 1999, section 4.2: 1 + (n - 1) + (n - 1)(n - 1) + n(n - 1) + n"
  trials: 2
  measures:
    - { measure: messages_per_operation, figures: { mean: 92 }, within: { mean: 0 } }
    - { measure: latency_mean, figures: { mean: 200ms }, within: { mean: 0s } }
