name: redis-queue
about: With a sync after each write, a list is a queue that survives power failures and rewrites of the log.
protocol: servers
with:
  command: exec $SERVER --bind $ADDRESS --protected-mode no --appendonly yes --appendfsync $FSYNC
  client: /usr/bin/python3 adapter.py
  env: { SERVER: redis-server, FSYNC: always }
  actions: { rewrite: redis-cli -e -h $ADDRESS bgrewriteaof }
  needs:
    redis-server: apt-get install redis-server
    /usr/lib/python3/dist-packages/redis: apt-get install python3-redis
  warmup: 1s
nodes: 1
duration: 8s
settle: 8s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: queue, clients: 3 }
check: [fifo]
chaos:
  - { at: 2s..3s, action: rewrite, on: n1 }
  - { at: 4s..6s, crash: n1, for: 200ms }
