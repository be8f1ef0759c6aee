about: Transactions in MySQL have snapshot isolation.
protocol: servers
with:
  install: sh mysql.sh install
  command: sh mysql.sh
  client: /usr/bin/python3 adapter.py
  env: { LEVEL: REPEATABLE READ, MYSQLD: mysqld }
  warmup: 8s
nodes: 1
duration: 14s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: txn, clients: 5 }
check: [snapshot-isolation]
