about: Three servers and three clients. `--swarm` gives each seed its own faults and cluster size.
protocol: relay
nodes: 3
duration: 5s
workload: { kind: kv, clients: 3, rate: 50/s, keys: 2 }
