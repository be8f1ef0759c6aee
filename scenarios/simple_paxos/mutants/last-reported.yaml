# yaml-language-server: $schema=../../scenario.schema.json
name: last-reported
about: Lost accept requests leave several values behind. A proposer hears of the chosen one first and of an older one last.
protocol: simple_paxos
mutant: last-reported
with: { wait: 10ms..100ms }
nodes: 3
duration: 5s
settle: 1s
network: { latency: 1ms..5ms }
chaos:
  - { at: 0s, loss: 70%, only: Accept, for: 5s }
  - { at: 0s, loss: 70%, only: Accepted, for: 5s }
  - { every: 10ms..60ms, until: 5s, crash: random, for: 1ms }
expect: { violates: agreement }
