# The hold outlasts its fault by much more than the recovery time.
protocol: servers
duration: 10s
groups: [{ name: api, command: python3 -m http.server 8080 }]
workload: { kind: http, requests: "GET http://api:8080/?{id}" }
promise: { recovery: 1s }
chaos: [{ at: 4s, hold_threads: api, holds: before accept4 for 8s, for: 2s }]
