about: A stub that responds to every request.
protocol: servers
groups: [{ name: api, like: stub }]
duration: 4s
workload: { kind: http, requests: 'POST api/{id}', within: 3s }
