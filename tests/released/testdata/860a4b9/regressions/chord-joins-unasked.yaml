name: joins-unasked-ce16949b
about: "Shrunken from joins-unasked, seed 3. n5 leads to no ring: n5 -> nobody, n1 -> n3, n3 -> n2, n2 -> n1"
protocol: chord
variant: zave
mutant: joins-unasked
with: { successors: 2 }
nodes: 4
spares: 1
duration: 3s
settle: 0s
seed: 3
network: { latency: 1ms }
disk: { sync: 1ms }
chaos:
  - { at: 1s, kill: n4 }
  - { at: 2s, join: n5 }
expect: { violates: connected_appendages }
