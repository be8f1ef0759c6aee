protocol: servers
with: { split: 0% }
groups: [{ name: rpc, command: python3 -S rpc.py }]
duration: 3s
workload: { kind: commands, folder: tests }
