about: After a failed sync of its AOF folder at the end of a rewrite, Redis cannot restart.
protocol: servers
with:
  command: sh ../../../scenarios/servers/redis/start.sh
  client: /usr/bin/python3 ../../../scenarios/servers/redis/adapter.py
  warmup: 1s
  actions: { rewrite: redis-cli -h $ADDRESS bgrewriteaof }
nodes: 1
duration: 5s
workload: { kind: set, clients: 1, think_time: 100ms }
chaos:
  - { at: 2s, action: rewrite, on: n1 }
  # A rewrite syncs the folder twice: when it begins, and after it has put the new base file in the manifest.
  - { at: 2s, after: reaches "^sync /data/appendonlydir$", occurrence: 2, disk_error: it, chance: 100%, for: 10ms }
  - { at: 4s, sigkill: n1, for: 10ms }
