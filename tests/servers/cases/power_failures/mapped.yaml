protocol: servers
groups: [{ name: web, command: python3 mapped.py }]
duration: 6s
workload: { kind: http, requests: "POST http://web:8080/notes/{id}", verify: "GET http://web:8080/notes/{id}", within: 20s }
chaos: [{ at: 4s, crash: web, for: 300ms }]
