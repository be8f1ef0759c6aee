about: A small cluster whose elections are so close that the mutant votes-twice elects two leaders.
protocol: raft
nodes: 3
duration: 2s
seed: 4
network: { latency: 1ms..5ms }
workload: { kind: kv, clients: 2, rate: 20/s }
