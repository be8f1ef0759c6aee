about: Two requests both find that a coupon is unused, and both apply it.
protocol: servers
with: { env: { PYTHONPATH: /project, FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: db, like: postgres, init: schema.sql }
  - { name: api, command: python3 coupon.py, depends_on: { db: service_healthy } }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/coupons/{id}", idempotent: POST /coupons, folder: coupon }
slo: { amplification: 50 }
