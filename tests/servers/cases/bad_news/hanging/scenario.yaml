protocol: servers
with: { env: { FIXED: "yes", WAIT: "1000" } }
groups: [{ name: api, command: python3 api.py }]
duration: 8s
workload: { kind: commands, folder: tests, timeout: 5s }
chaos: [{ at: 6s, sigkill: api, for: 300ms }]
