about: Transactions in MariaDB have snapshot isolation.
protocol: servers
with:
  install: sh mariadb.sh install
  command: sh mariadb.sh
  client: /usr/bin/python3 adapter.py
  env: { LEVEL: REPEATABLE READ, OPTIONS: "" }
  warmup: 2s
nodes: 1
duration: 10s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: txn, clients: 5 }
check: [snapshot-isolation]
