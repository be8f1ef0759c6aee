about: Two requests save the same session, and one overwrites the change of the other.
protocol: servers
with: { env: { PYTHONPATH: /project, FIXED: "no" }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: store, like: redis, command: --appendonly yes --appendfsync always }
  - { name: api, command: node session.js, depends_on: { store: service_healthy } }
duration: 15s
workload: { kind: commands, folder: session }
slo: { amplification: 50 }
swarm: [{ chance: 100%, without: [torn_write] }]    # Redis does not start with a torn log.
