# yaml-language-server: $schema=../scenario.schema.json
name: push
about: >-
  A view notifies its subscriber of each change with one message. A subscriber that instead polls every second receives
  a change after half a second on average. Compare the two with `--vary with.push=true,false`.
protocol: derived_data
variant: cdc
with: { push: true, poll_interval: 1s }
nodes: 5
duration: 30s
workload: { kind: kv, clients: 4, rate: 50/s, keys: 20 }
chaos: [{ at: 10s, cut: [n4, n5], for: 3s }]
