about: A read that fills the cache races with a write, and leaves a stale value.
protocol: servers
with: { env: { PYTHONPATH: /project, FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: db, like: postgres, init: schema.sql }
  - { name: cache, like: redis }
  - { name: api, command: python3 cache.py, depends_on: { db: service_healthy } }
duration: 15s
workload: { kind: commands, folder: cache }
slo: { amplification: 50 }
