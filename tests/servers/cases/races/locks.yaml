protocol: servers
groups:
  - { name: web, like: stub }
  - { name: api, command: ./locks split }
workload: { kind: http, requests: GET web }
