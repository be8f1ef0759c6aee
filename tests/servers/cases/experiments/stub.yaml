protocol: servers
groups: [{ name: api, like: stub }]
workload: { kind: http, requests: "GET http://api/" }
