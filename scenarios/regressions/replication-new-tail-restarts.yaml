# yaml-language-server: $schema=../scenario.schema.json
name: new-tail-restarts
about: >-
  n4 has just become the tail again, acknowledges two writes, and restarts before it has responded to the monitor. A late
  duplicate of the first write says where the log ended then. n4 must keep the second write.
protocol: replication
variant: chain
nodes: 4
duration: 5s
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 0.51s, client: c1, write: 0, value: 1 }
    - { at: 3.33s, client: c1, write: 0, value: 2 }
    - { at: 3.38s, client: c1, write: 0, value: 3 }
    - { at: 3.6s, client: c1, read: 0 }
chaos:
  - { at: 0.7s, crash: n4, for: 2.25s }
  - { at: 3.25s, loss: 100%, only: Here, on: n4, for: 700ms }
  - { at: 3.45s, crash: n4, for: 20ms }
decisions:
  - { duplicate: Pass, from: n3, to: n4, sent: 3.334s, by: 220ms }
expect: pass
