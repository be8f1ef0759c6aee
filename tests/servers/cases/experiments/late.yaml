protocol: servers
groups: [{ name: api, command: python3 -SB api.py writes_after_a_pause }]
duration: 10s
workload: { kind: http, requests: "GET http://api/" }
