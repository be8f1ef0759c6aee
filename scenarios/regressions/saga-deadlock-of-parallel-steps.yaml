# yaml-language-server: $schema=../scenario.schema.json
name: deadlock-of-parallel-steps
about: >-
  Two parallel steps take their semantic locks in either order. The younger saga must abort instead of waiting.
  Otherwise each of two sagas holds a lock that the other needs, and both are compensated at their deadline.
protocol: saga
variant: choreographed
with: { semantic_locks: true, retries: 10 }
nodes: 2
duration: 2s
calm: auto
settle: 30s
seed: 3
network: { latency: 1ms..20ms }
disk: { sync: 5ms..25ms }
workload:
  kind: workflow
  clients: 3
  rate: 10/s
  items: 1
  timeout: 20s
  workflow:
    - { step: flight, participant: airline, compensate: refund }
    - { step: room, participant: hotel, compensate: vacate, after: [] }
check: [{ name: sagas-complete, sometimes: time > 4s and time < 7s and ok operation }]
expect: pass
rules: true
