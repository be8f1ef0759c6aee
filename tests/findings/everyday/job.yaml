about: Two workers take the same job.
protocol: servers
with: { env: { PYTHONPATH: /project, FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: db, like: postgres, init: schema.sql }
  - { name: api, command: python3 job.py api, depends_on: { db: service_healthy } }
  - { name: worker, count: 2, command: python3 job.py worker, depends_on: { db: service_healthy } }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/jobs/{id}", folder: job }
slo: { amplification: 50 }
