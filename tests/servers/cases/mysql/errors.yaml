protocol: servers
with: { split: 0% }
groups:
  - { name: db, like: mariadb, init: init.sql, env: { MARIADB_DATABASE: app } }
duration: 6s
workload: { kind: commands, folder: tests }
chaos:
  - { at: 2s, fail_request: DELETE, status: 40001 }
  - { at: 2s, fail_request: INSERT, status: 1205 }
  - { at: 2s, fail_request: SHOW }
