protocol: servers
groups: [{ name: api, like: stub }]
duration: 6s
workload: { kind: http, requests: "POST api/orders/{id}", within: 3s }
