about: A handler of Python's logging takes two of its locks in one order, and a reload in the other.
protocol: servers
with: { env: { FIXED: "no" } }
groups: [{ name: api, command: python3 locks.py }]
duration: 15s
workload: { kind: http, requests: ["POST http://api:8080/orders/{id}", "POST http://api:8080/reload/{id}"] }
