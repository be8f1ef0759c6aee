protocol: servers
with: { env: { ADD: loses_updates } }
groups:
  - { name: payments, like: stub }
  - { name: api, command: python3 -SBu counter.py }
workload: { kind: http, clients: 1, requests: ["POST api/add/{id}", "GET api/get/{id}"] }
