protocol: servers
with: { command: python3 -S counter.py }
nodes: 1
duration: 6s
settle: 1s
chaos: [{ at: 4s, crash: n1, for: 1s }]
