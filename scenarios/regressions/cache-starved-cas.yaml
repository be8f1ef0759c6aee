# yaml-language-server: $schema=../scenario.schema.json
name: starved-cas
about: >-
  A compare-and-set misses a small write-behind cache. It must be decided when its entry arrives, because other reads evict
  the entry before the client asks again.
protocol: cache
variant: behind
with: { capacity: 1 }
nodes: 3
duration: 12s
workload: { kind: kv, clients: 4, rate: 40/s, keys: 20, timeout: 2s, mix: { read: 90%, write: 0%, cas: 10% } }
check: [{ name: no-timeouts, always: not info operation }]
expect: pass
rules: true
