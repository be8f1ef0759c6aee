about: One HTTP service, which the cases break by giving it another status.
protocol: servers
groups: [{ name: api, like: stub }]
duration: 3s
workload: { kind: http, requests: GET http://api/, clients: 1, within: 1s }
