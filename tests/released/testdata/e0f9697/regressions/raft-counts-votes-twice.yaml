# yaml-language-server: $schema=../scenario.schema.json
name: counts-votes-twice-753e2d42
about: "Shrunken from counts-votes-twice, seed 1. n2 and n1 were both elected in term 1"
protocol: raft
mutant: counts-votes-twice
nodes: 4
duration: 183ms
settle: 0s
seed: 4
network: { latency: 1.130213ms }
disk: { sync: 5ms }
decisions:
  - { delay: RequestVote, from: n1, to: n3, sent: 167.282211ms, nth: 1, by: 1s }
  - { delay: RequestVote, from: n1, to: n4, sent: 167.282211ms, nth: 2, by: 6ms }
  - { duplicate: RequestVote, from: n1, to: n4, sent: 167.282211ms, nth: 2, by: 3ms }
  - { delay: RequestVote, from: n2, to: n3, sent: 167.648288ms, nth: 1, by: 7ms }
  - { duplicate: RequestVote, from: n2, to: n3, sent: 167.648288ms, nth: 1, by: 2ms }
  - { delay: RequestVote, from: n2, to: n4, sent: 167.648288ms, nth: 2, by: 1s }
expect: { violates: election_safety }
