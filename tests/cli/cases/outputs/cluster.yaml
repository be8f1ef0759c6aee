protocol: raft
nodes: 3
duration: 5s
workload: { kind: kv, clients: 4, rate: 100/s, keys: 5 }
