about: A failed call keeps its socket.
protocol: servers
with: { env: { FLAW: leak, FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: payments, like: stub }
  - { name: api, command: python3 caller.py }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/orders/{id}", at_least_once: payments }
slo: { amplification: 50 }
