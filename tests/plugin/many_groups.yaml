about: Thirty ranges with three replicas each on five servers.
protocol: many_groups
nodes: 5
duration: 5s
components:
  range: { count: 30, replicas: 3 }
workload: { kind: kv, clients: 5, rate: 50/s, keys: 30 }
