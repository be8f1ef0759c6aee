name: caspaxos-small-world
about: For `seedbed exhaust`. One client writes a key while another reads it.
protocol: caspaxos
nodes: 3
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 1s, client: c1, write: 0, value: 1 }
    - { at: 2s, client: c2, read: 0 }
exhaust: { timeouts: 0 }
