about: Independent servers, one of which has a problem, for the tests of the servers' own checks.
protocol: servers
with:
  command: python3 -S troubled.py
  client: python3 -S troubled.py client
  warmup: 500ms
  recovery: 2s
nodes: 2
duration: 5s
settle: 2s
workload: { kind: echo, clients: 2, timeout: 1s }
