about: Each abandoned upload keeps a file descriptor.
protocol: servers
with: { env: { FIXED: "no" }, server_errors: forbid, leaks: forbid }
groups:
  - { name: api, command: node upload.js }
duration: 10s
workload:
  kind: http
  requests: curl -d 'name={id}&text=a+long+attachment' http://api:8080/uploads
