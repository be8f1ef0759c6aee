about: A scheduler stops at the end of daylight saving.
protocol: servers
with: { env: { FIXED: "no", TZ: America/New_York }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups: [{ name: api, command: node cron.js }]
duration: 15s
workload: { kind: http, requests: "GET http://api:8080/ticking" }
slo: { amplification: 50 }
