protocol: servers
groups: [{ name: api, like: stub, command: [--status, "401", --body, no] }]
duration: 3s
workload:
  kind: http
  within: 1s
  folder: tests
  requests: GET api/?key=S3CRT-in-url
  headers: { Authorization: Bearer S3CRT-header }
