# yaml-language-server: $schema=../scenario.schema.json
name: lost-excuse
about: The monitor restarts before its excuse of a server is durable.
protocol: replication
with: { waits_for: living, heartbeat_interval: 50ms }
nodes: 3
duration: 4.3s
settle: 0s
seed: 14
network: { latency: 1ms }
disk: { sync: 5ms }
workload:
  kind: kv
  clients: 1
  timeout: 2s
  operations:
    - { at: 1s, client: c1, write: 0, value: 1 }
chaos:
  - { at: 1s, disk_slow: n2, by: 100ms..2s, for: 1s }
  - { at: 2s, disk_slow: n1, by: 100ms..2s, for: 1s }
  - { at: 3s, disk_full: [n1, n2, n3], for: 2s }
progress: off
rules: true
expect: pass
