about: Each case adds its services, which no test command calls.
protocol: servers
duration: 4s
workload: { kind: commands, folder: tests }
progress: off
