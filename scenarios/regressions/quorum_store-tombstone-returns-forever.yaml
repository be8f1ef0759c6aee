# yaml-language-server: $schema=../scenario.schema.json
name: tombstone-returns-forever
about: >-
  A restart puts the anti-entropy rounds of n1 out of step with the others. Each replica purged an expired tombstone before its own
  round, and got it back from a replica whose round had not come yet.
protocol: quorum_store
with: { tombstone_grace: 3s, anti_entropy_interval: 200ms, sloppy_quorum: false, write_quorum: 3, failure_timeout: 300ms }
nodes: 3
duration: 2s
settle: 10095ms  # The run ends just after n1 has purged the tombstone.
network: { latency: 5ms }
disk: { sync: 1ms }
workload: { kind: kv, clients: 1, rate: 5/s, keys: 1, timeout: 2s, mix: { read: 0%, write: 0%, cas: 0%, delete: 100% } }
chaos:
  - { at: 1ms, crash: n1, for: 490ms }
expect: pass
