protocol: servers
groups:
  - { name: api, command: python3 -SB api.py }
  - { name: web, command: python3 -SB caller.py }
duration: 6s
settle: 1s
chaos: [{ after: reaches "request POST /pay", sigkill: it, for: 2s }]
