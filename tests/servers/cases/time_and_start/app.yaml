protocol: servers
with: { latest_date: 2031-01-01 }
groups:
  - { name: payments, like: stub }
  - { name: api, command: python3 -SBu api.py }
promise: { recovery: 3s }
workload: { kind: http, requests: "POST http://api/orders/{id}", clients: 1, within: 4s }
