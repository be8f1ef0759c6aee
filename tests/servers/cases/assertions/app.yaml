protocol: servers
about: No service is called.
progress: off
with: { warmup: 500ms }
groups: [{ name: api, command: sleep 999 }]
duration: 2s
workload: { kind: commands, folder: tests, clients: 1 }
