# yaml-language-server: $schema=../scenario.schema.json
name: small-world
about: For `seedbed exhaust`. One saga of three steps may time out, be compensated and survive a crash.
protocol: saga
with: { retries: 1 }
nodes: 3
duration: 5s
workload:
  kind: workflow
  clients: 1
  workflow:
    - { step: reserve, participant: stock, compensate: release }
    - { step: book, participant: carrier, compensate: cancel }
    - { step: pay, participant: bank, pivot: true }
  operations:
    - { at: 1s, client: c1, start: 0, value: 1 }
exhaust: { timeouts: 3, crashes: 1 }
