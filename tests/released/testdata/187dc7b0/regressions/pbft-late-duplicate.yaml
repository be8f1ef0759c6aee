# yaml-language-server: $schema=../scenario.schema.json
name: late-duplicate
about: >-
  Requests are replayed after their clients have moved on and the replicas have forgotten the replies. A replica must
  not wait for such a request, time out, and start a view change.
protocol: pbft
nodes: 4
duration: 2s
settle: 3s
workload: { kind: kv, clients: 2, rate: 10/s }
chaos: [{ at: 0s, replay: 3, only: SignedRequest, for: 2s }]
check: [{ name: no-view-change, always: all(view == 0) }]
expect: pass
rules: true
