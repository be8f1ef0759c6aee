protocol: servers
with: { split: 0%, env: { LAST: / } }
groups: [{ name: web, command: python3 -S web.py }]
duration: 20s
network: { latency: 1ms }
workload: { kind: commands, folder: visits }
