about: A small replicated store in Python, for the tests of real servers.
protocol: servers
with:
  command: python3 -S store.py
  client: python3 -S client.py
  warmup: 500ms
  roles: { leader: leading, follower: following 127.0.1.1 }
nodes: 2
duration: 4s
settle: 2s
workload: { kind: kv, clients: 2, keys: 2 }
