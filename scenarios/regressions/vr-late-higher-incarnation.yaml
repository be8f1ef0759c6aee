# yaml-language-server: $schema=../scenario.schema.json
name: late-higher-incarnation
about: >-
  Before it loses its disk, n1 announces an incarnation number that is higher than its next one. The announcement
  arrives late. The others must still count the votes of n1, or no view change succeeds while n3 is recovering.
protocol: vr
with: { heartbeat_interval: 20ms }
nodes: 3
spares: 1
duration: 1s
calm: 20.4s
settle: 4s
seed: 61005234
network: { latency: 0.1ms..1ms }
disk: { sync: 0.1ms..0.5ms }
workload:
  kind: kv
  clients: 1
  timeout: 2s
  operations:
    - { at: 2.348637ms, client: c1, server: n1, write: 0, value: 1 }
    - { at: 158.235091ms, client: c1, server: n2, write: 0, value: 2 }
    - { at: 358.235084ms, client: c1, server: n2, write: 0, value: 3 }
    - { at: 458.235084ms, client: c1, server: n2, write: 0, value: 4 }
    - { at: 590.753455ms, client: c1, write: 0, value: 5 }
    - { at: 678.235084ms, client: c1, server: n2, write: 0, value: 6 }
    - { at: 678.235091ms, client: c1, server: n2, write: 0, value: 7 }
    - { at: 838.235084ms, client: c1, server: n2, write: 0, value: 8 }
    - { at: 838.235091ms, client: c1, server: n2, read: 0 }
    - { at: 838.235098ms, client: c1, server: n2, read: 0 }
    - { at: 838.235105ms, client: c1, server: n2, write: 0, value: 11 }
    - { at: 967.260848ms, client: c1, write: 0, value: 12 }
    - { at: 980.000007ms, client: c1, server: n2, write: 0, value: 13 }
    - { at: 995.797976ms, client: c1, server: n2, read: 0 }
    - { at: 2.605931667s, client: c1, read: 0 }
    - { at: 2.972055964s, client: c1, read: 0 }
    - { at: 23.4s, client: c1, read: 0 }
chaos:
  - { at: 2.348609ms, crash: n1, for: 7ns }
  - { at: 2.348623ms, pause: n1, for: 155.886433ms }
  - { at: 2.34863ms, hold: 5, on: { from: [n1, n2, n3, n4], to: [n1, n2, n3, n4] }, only: Recovery, for: 997.644384ms }
  - { at: 158.235063ms, bit_rot: n1, bits: 1000 }
  - { at: 158.23507ms, crash: n1, for: 7ns }
  - { at: 840.941569ms, pause: n2, for: 154.856393ms }
  - { at: 995.797948ms, crash: n3, for: 7ns }
  - { at: 995.797969ms, pause: n3, for: 4.195038ms }
progress: off
expect: pass
rules: true
