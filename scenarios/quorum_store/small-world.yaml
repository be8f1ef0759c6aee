# yaml-language-server: $schema=../scenario.schema.json
name: small-world
about: >-
  For `seedbed exhaust`. One client writes to both replicas while another reads twice. Reads write back, so they are
  linearizable.
protocol: quorum_store
variant: atomic
with: { replicas: 2, read_quorum: 1 }
nodes: 2
duration: 5s
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 1s, client: c1, write: 0, value: 1 }
    - { at: 1s, client: c2, read: 0 }
    - { at: 2s, client: c2, read: 0 }
exhaust: { timeouts: 0 }
