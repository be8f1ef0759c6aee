# yaml-language-server: $schema=../../scenario.schema.json
name: half-is-enough
about: Two of four are a quorum, and a primary that runs twice has one with each half of the others.
protocol: pbft
mutant: half-is-enough
nodes: 4
duration: 20s
settle: 10s
workload: { kind: kv, clients: 5, rate: 100/s, keys: 5 }
chaos: [{ at: 5s, betray: leader, how: twins, switch: 300ms }]
expect: { violates: agreement }
