about: A rate limiter refuses all requests after the clock is set back.
protocol: servers
with: { env: { FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups: [{ name: api, command: node limiter.js }]
duration: 15s
workload: { kind: http, requests: "POST http://api:8080/orders/{id}" }
slo: { amplification: 50 }
