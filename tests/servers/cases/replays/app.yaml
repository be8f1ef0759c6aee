protocol: servers
with: { warmup: 100ms, writable: starts }
groups: [{ name: web, like: stub }, { name: api, command: sh server.sh, restart: "no" }]
duration: 2s
workload: { kind: http, requests: GET web, clients: 1 }
