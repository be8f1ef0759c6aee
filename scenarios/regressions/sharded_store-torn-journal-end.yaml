# yaml-language-server: $schema=../scenario.schema.json
name: torn-journal-end
about: A torn write keeps an entry but not the record of the journal's end. The server must repair that record before it replies, or it cannot detect the entry's loss.
protocol: sharded_store
nodes: 3
duration: 2s
settle: 2s
seed: 14
disk: { sync: 10ms }
workload: { kind: kv, clients: 3, rate: 100/s, keys: 3, timeout: 500ms }
chaos:
  - { every: 50ms..100ms, from: 400ms, torn_write: random, for: 5ms }
expect: pass
rules: true
