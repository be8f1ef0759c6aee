# yaml-language-server: $schema=../scenario.schema.json
name: unsynced-dot
about: >-
  n2 writes in an incarnation whose number never reaches its disk, and uses the same dot after another restart. No other server
  has seen the first write, so the second one does not supersede what only the first had seen.
protocol: quorum_store
with: { read_quorum: 1, send_to_all: true }
nodes: 3
duration: 4s
settle: 4s
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: set
  clients: 2
  timeout: 200ms
  operations:
    - { at: 1050ms, client: c1, add: 1 }
    - { at: 1200ms, client: c2, add: 2 }
    - { at: 2200ms, client: c2, add: 3 }
    - { at: 7s, client: c1, read: nil }
chaos:
  - { at: 500ms, crash: n2, for: 500ms }
  - { at: 900ms, disk_slow: n2, by: 5s, for: 1s }
  - { at: 1500ms, crash: n2, for: 500ms }
  - { at: 1500ms, partition: [[n2], [n1, n3]], for: 1s }
progress: off
check: [siblings_are_concurrent]
expect: pass
