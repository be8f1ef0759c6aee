# yaml-language-server: $schema=../scenario.schema.json
name: fetch-storm
about: >-
  The network duplicates every message while records arrive. A follower must not answer each copy of a response with
  another fetch, or the number of messages in flight doubles with every round trip.
protocol: event_log
nodes: 5
with: { partitions: 1 }
duration: 3s
settle: 2s
workload: { kind: messages, clients: 4, rate: 400/s }
chaos: [{ at: 500ms, duplicate: 100%, for: 2s }]
expect: pass
rules: true
