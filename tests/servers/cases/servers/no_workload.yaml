protocol: servers
with: { command: python3 -S store.py }
nodes: 2
duration: 3s
settle: 1s
