# yaml-language-server: $schema=../scenario.schema.json
name: late-truncation
about: >-
  A follower restarts and asks its leader again where to truncate. A copy of the response to its first question arrives,
  from when the log was empty. The follower must ignore it, or it truncates committed records while it is in sync.
protocol: event_log
nodes: 5
with: { partitions: 1 }
duration: 2s
settle: 2s
network: { latency: 10ms }
disk: { sync: 1ms }
workload: { kind: messages, clients: 1, timeout: 5s, operations: [{ at: 400ms, client: c1, enqueue: 1 }] }
chaos:
  - { at: 0s, replay: 20, only: Fetched, on: { from: n1, to: n2 }, for: 1s }
  - { at: 700ms, crash: n2, for: 200ms }
  - { at: 700ms, loss: 100%, only: Fetch, for: 500ms }
check: [committed_is_replicated]
expect: pass
