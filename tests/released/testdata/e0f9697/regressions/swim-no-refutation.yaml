name: no-refutation-0b65d578
about: "Shrunken from no-refutation, seed 1. n1 was accused in incarnation 0, and goes on in 0"
protocol: swim
mutant: no-refutation
nodes: 2
duration: 500ms
settle: 2s
seed: 8
network: { latency: 2ms }
disk: { sync: 1ms }
decisions:
  - { lose: Ack, from: n1, to: n2, sent: 843.376637ms }
expect: { violates: refutation }
