# A first test without a test program. A stub stands in for the payment provider.
#
#   seedbed sweep requests.yaml --swarm --seeds 1..10
name: shop-requests
about: Every order that the shop accepts reaches the payment provider exactly once.
protocol: servers
with:
  env: { OUTBOX: "on", IDEMPOTENT: "on" }
  needs: { python3: apt-get install python3 }
  server_errors: forbid
  leaks: forbid
  latest_date: 2031-01-01
groups:
  - { name: payments, like: stub, command: --status 204 }
  - { name: api, count: 2, command: python3 api.py, depends_on: [payments] }
duration: 10s
workload:
  kind: http
  requests: POST http://api:8080/orders/{id}
  idempotent: POST /orders/{id}    # A swarm also sends it twice.
  exactly_once: payments
slo: { amplification: 50 }
