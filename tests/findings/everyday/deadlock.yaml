about: Transfers lock their rows in different orders.
protocol: servers
with: { env: { PYTHONPATH: /project, FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: db, like: postgres, init: schema.sql }
  - { name: api, command: python3 deadlock.py, depends_on: { db: service_healthy } }
duration: 15s
workload: { kind: commands, folder: deadlock }
slo: { amplification: 50 }
