name: postgres-transactions
about: Serializable transactions are serializable. A swarm varies their length, their keys and their pace.
protocol: servers
with:
  install: sh server.sh install
  command: sh server.sh
  client: /usr/bin/python3 adapter.py
  env: { LEVEL: serializable }
  needs:
    /usr/lib/postgresql: apt-get install postgresql
    /usr/lib/python3/dist-packages/psycopg2: apt-get install python3-psycopg2
  warmup: 1s
nodes: 1
duration: 8s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: txn, clients: 5 }
check: [serializable]
chaos:
  - { at: 4s..6s, crash: n1, for: 200ms }
