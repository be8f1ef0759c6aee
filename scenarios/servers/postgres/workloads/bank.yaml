name: postgres-bank
about: Repeatable read keeps the total of the accounts. With LEVEL set to read committed, updates are lost.
protocol: servers
with:
  install: sh server.sh install
  command: sh server.sh
  client: /usr/bin/python3 adapter.py
  env: { LEVEL: repeatable read }
  actions:
    vacuum: psql -h /run -U postgres -c 'VACUUM FULL'
    checkpoint: psql -h /run -U postgres -c CHECKPOINT
  needs:
    /usr/lib/postgresql: apt-get install postgresql
    /usr/lib/python3/dist-packages/psycopg2: apt-get install python3-psycopg2
  warmup: 1s
nodes: 1
duration: 8s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: bank, clients: 4 }
chaos:
  - { at: 2s..3s, action: checkpoint, on: n1 }
  - { at: 4s..6s, crash: n1, for: 200ms }
