# yaml-language-server: $schema=../scenario.schema.json
name: torn-journal-end
about: >-
  A torn write leaves an acceptance in the journal without the record of where the journal ends. The replica must write
  that record when it restarts, or it could acknowledge the acceptance and later lose it unnoticed.
protocol: paxos
nodes: 1
duration: 2s
seed: 70
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: kv
  clients: 1
  timeout: 2s
  operations: [{ at: 853ms, client: c1, write: 0, value: 1 }]
chaos: [{ at: 855ms, torn_write: n1, for: 100ms }]
expect: pass
rules: true
