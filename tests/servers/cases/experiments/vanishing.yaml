protocol: servers
groups: [{ name: api, command: sh vanishing.sh }]
workload: { kind: commands, folder: tests, clients: 1 }
