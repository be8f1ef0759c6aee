protocol: servers
groups: [{ name: api, command: python3 -SB api.py fails_if_killed_while_dirty }]
workload: { kind: http, requests: "GET http://api/" }
promise: { faults: minority, recovery: 2s }
swarm:
  - { chance: 2%, set: { with.env.RARE: 1 } }    # Seed 2 has it.
  - { chance: 100%, without: [crash, torn_write, pause, drop, reset, sigterm, disk_error] }
