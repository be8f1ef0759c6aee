about: Half of a response is taken for the whole.
protocol: servers
with: { env: { FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: files, command: python3 download.py files }
  - { name: api, command: python3 download.py api }
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/imports/{id}" }
slo: { amplification: 50 }
