# yaml-language-server: $schema=../scenario.schema.json
name: signs-twice
about: >-
  A traitor commands, and in the last round sends one lieutenant an order that he has signed twice. It is too late
  to relay it, so the lieutenant must not count it.
protocol: byzantine_generals
variant: signed
nodes: 3
duration: 20s
chaos: [{ at: 0s, betray: n1, how: false-proofs }]
check: [same_order]
expect: pass
