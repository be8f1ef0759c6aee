# yaml-language-server: $schema=../scenario.schema.json
name: read-inversion
about: >-
  For `seedbed exhaust`. With strict quorums but no write-back, some order of events lets a second read return an older
  value than the first.
protocol: quorum_store
variant: cassandra
nodes: 3
duration: 5s
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 1s, client: c1, write: 0, value: 1 }
    - { at: 1s, client: c2, read: 0 }
    - { at: 2s, client: c2, read: 0 }
check: [linearizable]
exhaust: { timeouts: 0 }
