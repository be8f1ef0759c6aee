# yaml-language-server: $schema=../scenario.schema.json
name: small-world
about: For `seedbed exhaust`. A monitor, a leader and a follower serve one write over ordered links.
protocol: replication
variant: sync
nodes: 3
network: { order: fifo }
duration: 5s
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 2s, client: c1, write: 0, value: 1 }
exhaust: { timeouts: 1 }
