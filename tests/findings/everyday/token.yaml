about: An expired token is never renewed.
protocol: servers
with: { env: { FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: provider, command: python3 token_cache.py provider }
  - { name: api, command: python3 token_cache.py api }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/orders/{id}" }
slo: { amplification: 50 }
