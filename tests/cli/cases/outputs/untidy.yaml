protocol: untidy
nodes: 1
duration: 1s
workload: { kind: kv, clients: 2, rate: 40/s, keys: 2 }
