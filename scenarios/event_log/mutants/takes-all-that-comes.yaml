# yaml-language-server: $schema=../../scenario.schema.json
name: takes-all-that-comes
about: An acknowledgment is lost, the producer retries, and the leader appends the records again.
protocol: event_log
mutant: takes-all-that-comes
nodes: 5
with: { partitions: 1 }
duration: 60s
workload: { kind: messages, clients: 4, rate: 100/s, timeout: 5s }
chaos:
  - { at: 5s, cut: [n2, n4], for: 2s, optional: true }
expect: { violates: in_order }
