about: A failed query does not return its connection to the pool.
protocol: servers
with: { env: { FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: db, like: postgres, init: schema.sql }
  - { name: api, command: node pool.js, depends_on: { db: service_healthy } }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/orders/{id}" }
slo: { amplification: 50 }
