protocol: servers
with: { writable: out }
groups: [{ name: api, like: stub, command: [--body, ''] }]
duration: 3s
workload: { kind: http, requests: GET api/ }
