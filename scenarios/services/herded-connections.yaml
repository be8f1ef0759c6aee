# yaml-language-server: $schema=../scenario.schema.json
name: herded-connections
about: >-
  A shop has one persistent connection to each of two billing instances. A short partition moves both connections to the same
  instance, and nothing moves them back. That instance alone cannot carry the load, so the shop never recovers. A balancer that
  chooses an instance for each call does: --vary with.connections=2,0.
protocol: services
with: { connections: 2, balance: round_robin, retries: 0, ejection: false, queue: 2 }
nodes: 3
duration: 10s
calm: 40s
workload:
  kind: calls
  clients: 4
  rate: 30/s
  timeout: 5s
  services:
    - { service: shop, workers: 100, breaker: { failure_rate: 20% }, calls: [billing] }
    - { service: billing, instances: 2, workers: 1, service_time: 45ms }
chaos:
  - { at: 5s, isolate: n3, for: 2s }
expect: { violates: recovery }
