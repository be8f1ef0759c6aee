protocol: servers
groups: [{ name: api, command: python3 -S api.py, restart: "no" }]
duration: 3s
promise: { recovery: 1s }
workload: { kind: http, requests: POST api/, within: 1s, clients: 1 }
chaos: [{ after: reaches "write /data/count", sigkill: it, for: 100ms }]
