# yaml-language-server: $schema=../scenario.schema.json
name: sleep-after-clock-step
about: The engine restarts while its clock is a minute behind. A flow that sleeps for one second must not sleep for a minute.
protocol: workflow_engine
with: { wait: 1s }
nodes: 3
duration: 3s
settle: 5s
network: { latency: 1ms }
disk: { sync: 1ms }
workload: { kind: workflow, clients: 1, timeout: 5s, operations: [{ at: 1s, client: c1, start: 0, value: 1 }] }
chaos:
  - { at: 1.2s, clock_jump: n1, by: -60s }
  - { at: 1.4s, crash: n1, for: 100ms }
progress: off
check: [{ name: wakes-up, eventually: { to: ok saga, within: 5s } }]
expect: pass
