protocol: maelstrom
with: { command: python3 -S flawed.py none }
nodes: 1
duration: 5s
workload: { kind: echo, clients: 2, rate: 20/s }
