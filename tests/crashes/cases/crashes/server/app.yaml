protocol: servers
with: { command: sh work.sh, warmup: 10ms }
nodes: 1
duration: 6s
chaos: [{ every: 100ms, crash: n1, for: 10ms }]
