about: A background worker calls a service without a timeout.
protocol: servers
with: { env: { FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: mail, like: stub }
  - { name: api, command: python3 hang.py }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/orders/{id}", at_least_once: mail }
slo: { amplification: 50 }
