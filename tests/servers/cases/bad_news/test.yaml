protocol: servers
nodes: 1
duration: 5s
with: { command: echo hello, test: true, warmup: 0s }
