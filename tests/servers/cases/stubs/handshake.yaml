protocol: servers
groups: [{ name: pay, like: stub }]
duration: 4s
workload: { kind: commands, folder: tests }
