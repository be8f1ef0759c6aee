about: The services of a Compose file, which no test command calls.
protocol: servers
compose: compose.yaml
duration: 6s
workload: { kind: commands, folder: tests }
progress: off
