protocol: servers
about: No service is called.
progress: off
groups: [{ name: worker, command: sh worker.sh }]
duration: 10s
workload: { kind: commands, folder: tests }
