protocol: servers
groups:
  - { name: api, command: python3 -SB web.py api }
  - { name: payments, command: python3 -SB web.py payments }
duration: 7s
workload: { kind: commands, folder: tests, clients: 1 }
