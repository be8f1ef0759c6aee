protocol: servers
with: { audits_episodes: true }
groups: [{ name: api, like: stub }, { name: books, like: stub }]
workload: { kind: commands, folder: tests, clients: 1 }
chaos:
  - { episode: 1, at: 1s, pause: api, for: 9ms }
  - { episode: 2, at: 1s, pause: api, for: 9ms }
