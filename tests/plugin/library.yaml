protocol: library
nodes: 3
duration: 4s
workload: { kind: kv, clients: 2, rate: 20/s, keys: 2 }
chaos: [{ at: 2s, crash: n1, for: 100ms }]
