# yaml-language-server: $schema=../scenario.schema.json
name: old-primary-asks-once
about: >-
  The old primary learns of a later view, and its request for that view's log is lost. It must retry, or it stays in its
  old view indefinitely.
protocol: vr
nodes: 3
duration: 3s
calm: auto
settle: 4s
workload: { kind: kv, clients: 1, rate: 20/s }
chaos:
  - { at: 1s, isolate: n1, for: 1s }
  - { at: 1s, loss: 100%, only: GetState, for: 1500ms }
expect: pass
rules: true
