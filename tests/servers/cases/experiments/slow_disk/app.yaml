protocol: servers
with: { audits_episodes: true, instant_warmup_syncs: true, instant_recovery_syncs: true }
groups: [{ name: db, command: python3 -SB db.py, healthcheck: test -e /tmp/ready }]
disk: { sync: 100ms }
chaos:
  - { episode: 1, at: 9s, crash: db, for: 9ms }
  - { episode: 1, at: 9s, pause: db, for: 9ms }
