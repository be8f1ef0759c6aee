name: flawed-ring-6c832ce9
about: "Shrunken from flawed-ring, seed 17. there are 2 rings: n3 -> n3, n5 -> n5"
protocol: chord
with: { hashed: false, stabilize: 500ms }
nodes: 1
spares: 4
duration: 4.5s
settle: 0s
seed: 117
network: { latency: 14.140654ms }
disk: { sync: 1ms }
chaos:
  - { at: 3s, join: n3 }
  - { at: 3s, join: n5 }
  - { at: 4s, crash: n1, for: 1s }
decisions:
  - { delay: AskNext, from: n3, to: n1, sent: 3s, by: 58.449261ms }
  - { delay: Next, from: n1, to: n3, sent: 3.072589915s, by: 20.678089ms }
  - { delay: Ping, from: n3, to: n1, sent: 3.107408658s, by: 1s }
expect: { violates: at_most_one_ring }
