# yaml-language-server: $schema=../scenario.schema.json
name: wide-area
about: >-
  Three regions connected by ordered streams, with bursty loss on one link, flapping links, and servers isolated one at
  a time.
protocol: raft
with: { election_timeout: 600ms..1200ms, heartbeat_interval: 100ms }
duration: 60s
settle: 20s
network:
  latency: 0.2ms..0.6ms
  loss: 0.1%
  corrupt: 0.1%
  order: { fifo: { retransmit: 200ms, reset_after: 5s } }
  bandwidth: { rate: 100Mbps, queue: 1MiB }
  topology:
    regions: three-regions.csv
    place: { us-east-1: 2, eu-west-1: 2, ap-southeast-1: 1 }
    clients: us-east-1
    jitter: { exponential: { mean: 1ms } }
  links:
    - { from: us-east-1, to: eu-west-1, both_ways: true, loss: { burst: { every: 5s, for: 100ms, bad: 80% } } }
workload: { kind: kv, clients: 6, rate: 40/s, keys: 4 }
chaos:
  - { at: 5s, flap: [n1, n3], every: 200ms..600ms, for: 8s, optional: true }
  - { at: 15s, swizzle: random(3), step: 500ms..1500ms, for: 8s }
  - { at: 25s, partition: random, for: 5s }
  - { at: 33s, loss: 40%, on: { from: eu-west-1, to: us-east-1 }, for: 5s }
  - { every: 500ms..1s, from: 39s, until: 45s, corrupt: 10%, on: leader, only: AppendEntries, for: 1s }
  - { every: 500ms..1s, from: 46s, until: 51s, bandwidth: 300kbps, on: leader, for: 1s }
  - { every: 500ms..1s, from: 53s, until: 57s, crash: leader, for: 1s }
