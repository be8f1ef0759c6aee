# yaml-language-server: $schema=../scenario.schema.json
name: small-world
about: For `seedbed exhaust`. Four replicas agree on one write.
protocol: pbft
nodes: 4
duration: 5s
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 2s, client: c1, write: 0, value: 1 }
exhaust: { timeouts: 0, duplicates: any }
