# The services of compose.yaml and the test commands in tests/. In this directory:
#
#   seedbed run scenario.yaml                               run one seed
#   seedbed sweep scenario.yaml --swarm --seeds 1..10       run several, with random faults
#   seedbed run scenario.yaml --set with.env.OUTBOX=off     lose an order
name: @name@
about: Every order that the shop accepts is charged exactly once.
protocol: servers
with:
  env: { OUTBOX: "on" }
  needs: { python3: apt-get install python3 }
  repeat_audit: always    # The final commands change nothing, so they must pass every time.
  server_errors: forbid   # No 5xx and no database deadlock without a fault.
  leaks: forbid           # No socket, thread or transaction is kept for each failed call.
  latest_date: @latest@   # Until then, no certificate, login or data is meant to expire.
compose: compose.yaml
groups:    # These lines replace the images with this machine's Python, so that no Docker is needed.
  - { name: payments, image: host }
  - { name: api, image: host }
duration: 10s
clocks: { start: @start@ }    # The date that programs see. Certificates must be valid on it.
workload: { kind: commands, folder: tests }
slo: { amplification: 50 }    # The most retries for each request during an outage.
chaos:
  - { every: 2s..3s, after: logs "accepted order", sigkill: it, for: 300ms }    # kill -9
  - { every: 2s..3s, after: logs "charged order", reset: it }    # The response is lost.
  - { at: 7s, rolling_restart: api }    # SIGTERM, as in a deployment
