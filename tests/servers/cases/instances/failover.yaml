protocol: servers
with: { env: { MODE: declines }, expected_errors: [503] }
groups:
  - { name: api, count: 2, command: python3 failover.py }
  - { name: front, command: python3 failover.py }
duration: 4s
workload: { kind: http, requests: GET http://front:8080/ }
