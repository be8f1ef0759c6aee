protocol: servers
with: { client: python3 -S adapter.py }
groups:
  - { name: db, command: sleep 99 }
  - { name: api, count: 2, command: sleep 99 }
  - { name: worker, command: sleep 99 }
duration: 3s
settle: 1s
workload: { kind: echo, clients: 4, servers: api }
