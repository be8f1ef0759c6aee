about: Three gateways and an ideal log. `replication` can make the log a Raft group on the same machines.
protocol: relay
nodes: 3
replication: ideal
duration: 5s
workload: { kind: txn, clients: 3, rate: 20/s, keys: 4 }
