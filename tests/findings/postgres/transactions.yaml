about: PostgreSQL's transactions are serializable.
protocol: servers
with:
  install: sh ../../../scenarios/servers/postgres/workloads/server.sh install
  command: sh ../../../scenarios/servers/postgres/workloads/server.sh
  client: /usr/bin/python3 ../../../scenarios/servers/postgres/workloads/adapter.py
  env: { LEVEL: serializable }
  warmup: 1s
nodes: 1
duration: 8s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: txn, clients: 5 }
check: [serializable]
