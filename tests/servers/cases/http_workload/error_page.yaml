protocol: servers
groups: [{ name: api, like: stub, command: [--status, "422", --body, "{\n  no name\n}"] }]
duration: 3s
workload: { kind: http, requests: GET api/, within: 1s }
