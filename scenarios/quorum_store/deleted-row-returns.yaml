# yaml-language-server: $schema=../scenario.schema.json
name: deleted-row-returns
about: >-
  n3 misses a deletion and stays down for longer than `tombstone_grace`, so it brings the row back. The deletion's coordinator is
  not a replica of the row, and has never seen it. With `--set with.tombstone_grace=1h`, the row stays deleted.
protocol: quorum_store
variant: cassandra
with: { tombstone_grace: 3s }
nodes: 5
duration: 10s
settle: 4s
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 500ms, client: c2, write: 4, value: 7 }
    - { at: 2s, client: c2, delete: 4 }
    - { at: 13s, client: c2, read: 4 }
chaos: [{ at: 1s, crash: n3, for: 7s }]
expect: { violates: stays_deleted }
