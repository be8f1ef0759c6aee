protocol: servers
with:
  command: /usr/bin/python3 -S log.py
  client: /usr/bin/python3 -S client.py
  warmup: 1s
nodes: 1
duration: 3s
settle: 4s
workload: { kind: watch, clients: 3 }
