# yaml-language-server: $schema=../scenario.schema.json
name: burst-in-a-small-window
about: >-
  Thirty final reads arrive at once, and only one slot may be open. If the leader turns the others away, their clients try
  every other server before they come back, and time out.
protocol: paxos
with: { alpha: 1 }
nodes: 7
duration: 1s
calm: auto
settle: 6s
network: { latency: 1ms }
disk: { sync: 5ms }
workload: { kind: kv, clients: 1, rate: 10/s, keys: 30, timeout: 2s }
expect: pass
