# The server is that of `seedbed new server mydb`.
protocol: servers
with:
  command: sh mydb/start.sh
  client: python3 mydb/adapter.py
  env: { SYNC: always, REPAIRED: "no" }
  add_member: sh join.sh add
  actions: { transfer: sh join.sh transfer }
  warmup: 1s
nodes: 1
spares: 1
duration: 12s
workload: { kind: kv, clients: 1, think_time: 500ms, servers: [n1] }
promise: { recovery: 3s }
chaos:
  - { at: 2s, add_member: n2 }
  - { at: 2020ms, action: transfer, on: n1 }
