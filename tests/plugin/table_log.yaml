about: Three writers share a table on an object store.
protocol: table_log
nodes: 3
duration: 5s
workload: { kind: kv, clients: 3, rate: 20/s, keys: 4 }
