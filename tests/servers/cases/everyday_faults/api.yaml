protocol: servers
about: No service is called.
progress: off
groups:
  - { name: api, count: 2, command: sh server.sh old, healthcheck: test -f up, env: { VERSION: 1 } }
duration: 10s
workload: { kind: commands, folder: tests }
