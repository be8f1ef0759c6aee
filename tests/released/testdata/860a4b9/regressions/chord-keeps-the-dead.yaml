name: keeps-the-dead-65a6d88d
about: "Shrunken from keeps-the-dead, seed 1. there is no ring: n2 -> n1, n1 -> nobody, n3 -> n2"
protocol: chord
mutant: keeps-the-dead
with: { successors: 2 }
nodes: 5
duration: 8s
settle: 0s
seed: 2
network: { latency: 1ms }
disk: { sync: 1ms }
chaos:
  - { at: 3s, kill: n4 }
  - { at: 6s, kill: n5 }
expect: { violates: at_least_one_ring }
