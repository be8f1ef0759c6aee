protocol: servers
groups: [{ name: web, command: python3 notes.py, env: { BUG: none } }]
duration: 6s
workload: { kind: http, requests: "POST http://web:8080/notes/{id}", verify: "GET http://web:8080/notes/{id}", within: 20s }
