protocol: servers
about: No service is called.
progress: off
groups: [{ name: db, command: sleep 99 }]
duration: 3s
workload: { kind: commands, command: /usr/bin/python3 -m pytest -q suite }
