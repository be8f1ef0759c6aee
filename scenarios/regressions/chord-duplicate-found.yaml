# yaml-language-server: $schema=../scenario.schema.json
name: duplicate-found
about: >-
  The result of a recursive lookup arrives twice while the origin waits for the owner to store a block. The origin used to
  count the lookup twice and send the block again.
protocol: chord
with: { recursive: true, successors: 1 }
nodes: 5
duration: 2s
settle: 2s
network: { duplicate: 30% }
workload: { kind: lookup, clients: 1, rate: 10/s, keys: 100, puts: 50% }
check: [lookups_follow_routes]
