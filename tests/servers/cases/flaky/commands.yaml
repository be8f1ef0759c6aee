about: A flaky test command beside a server that it does not need.
protocol: servers
duration: 3s
progress: off
groups: [{ name: web, like: stub }]
workload: { kind: commands, command: python3 -SB races.py sleeps_instead_of_joining }
