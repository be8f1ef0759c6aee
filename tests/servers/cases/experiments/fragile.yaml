protocol: servers
groups: [{ name: api, command: python3 -SB api.py fails_after_a_pause }]
promise: { recovery: 3s }
workload: { kind: http, requests: "GET http://api/" }
