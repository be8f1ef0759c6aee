protocol: servers
about: No service is called.
progress: off
groups: [{ name: api, command: "sync; sleep 999" }]
duration: 3s
workload: { kind: commands, folder: tests }
