about: Two workers never issue the same invoice number.
protocol: servers
with: { env: { LEASE: 10, FENCE: 0 } }
groups:
  - { name: store, like: redis, command: --appendonly yes --appendfsync always, env: { REDIS_REPAIR: "yes" } }
  - { name: worker, count: 2, command: python3 -S worker.py, depends_on: { store: service_healthy } }
workload: { kind: commands, folder: tests }
duration: 30s
