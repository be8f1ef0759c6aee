protocol: servers
with: { split: 0% }
groups: [{ name: db, like: postgres }]
duration: 6s
workload: { kind: commands, folder: tests }
chaos:
  - { at: 2s, fail_request: INSERT, status: 40001 }
  - { at: 2s, fail_request: COMMIT, status: 40001 }
