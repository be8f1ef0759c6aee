about: A deposit reads a balance and writes the sum, and loses another deposit in between.
protocol: servers
with: { env: { PYTHONPATH: /project, FIXED: "no", WINDOW: "0" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: db, like: postgres, init: schema.sql }
  - { name: api, command: python3 balance.py, depends_on: { db: service_healthy } }
duration: 15s
workload:
  kind: http
  requests: ["POST http://api:8080/deposits/1", "GET http://api:8080/accounts/1"]
  serializable: all
slo: { amplification: 50 }
