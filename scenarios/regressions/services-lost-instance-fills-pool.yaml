# yaml-language-server: $schema=../scenario.schema.json
name: lost-instance-fills-pool
about: >-
  One of four instances is lost, and nothing steers calls away from it. Its quarter of 30 calls per second, with a timeout of 1s,
  needs 7.5 slots of a pool of 5. That is overload, so the service must recover at a lower load.
protocol: services
with: { pool: 5, timeout: 1s, balance: round_robin, ejection: false, breaker: false }
nodes: 5
duration: 2s
calm: auto
workload: { kind: calls, clients: 10, rate: 30/s, writes: 90%, timeout: 5s }
chaos: [{ at: 1s, kill: n2 }]
progress: off
expect: pass
