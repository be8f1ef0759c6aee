# yaml-language-server: $schema=../scenario.schema.json
name: store
about: A program that keeps a set in a file, on a disk that tears. It syncs the file before it answers, so no crash takes what was acknowledged.
protocol: maelstrom
with: { command: nodes/store.py }
nodes: 1
duration: 10s
disk: { sync: 2ms, torn: 50% }
workload: { kind: g-set, clients: 3, rate: 50/s }
chaos:
  - { every: 500ms..1500ms, crash: n1, for: 100ms }
