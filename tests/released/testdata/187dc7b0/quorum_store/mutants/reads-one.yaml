# yaml-language-server: $schema=../../scenario.schema.json
name: reads-one
about: >-
  A write has reached two of three replicas and is acknowledged. A read returns the first response, which comes from the
  third replica.
protocol: quorum_store
mutant: reads-one
nodes: 3
duration: 5s
network:
  latency: 1ms
  links: [{ from: all, to: all, only: Put, latency: { exponential: 50ms } }]
workload: { kind: kv, clients: 6, rate: 100/s, keys: 2, mix: { read: 70%, write: 30%, cas: 0% } }
check: [reads_see_writes]
expect: { violates: reads_see_writes }
