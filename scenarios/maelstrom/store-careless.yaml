# yaml-language-server: $schema=../scenario.schema.json
name: store-careless
about: The store program responds before its file is durable. The next crash loses acknowledged writes.
protocol: maelstrom
with: { command: nodes/store.py careless }
nodes: 1
duration: 10s
disk: { sync: 2ms, torn: 0% }
workload: { kind: g-set, clients: 3, rate: 50/s }
chaos:
  - { every: 500ms..1500ms, crash: n1, for: 100ms }
expect: { violates: elements }
