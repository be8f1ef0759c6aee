# yaml-language-server: $schema=../scenario.schema.json
name: ejection-limit-is-taken
about: >-
  A short partition gets a healthy instance ejected for 30 s, and another instance is then lost. Only one may be ejected, so half of
  the calls fail and the breaker stays open. The model promised recovery nevertheless.
protocol: services
with: { balance: round_robin, timeout: 100ms, retries: 0 }
nodes: 4
duration: 5s
calm: auto
workload: { kind: calls, clients: 2, rate: 30/s, timeout: 5s }
chaos:
  - { at: 500ms, isolate: n3, for: 1s }
  - { at: 4s, fail_permanently: n4 }
progress: off
expect: pass
