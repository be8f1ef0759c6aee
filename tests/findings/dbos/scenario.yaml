about: Each order that DBOS has accepted is charged once.
protocol: servers
groups:
  - { name: db, like: postgres }
  - { name: payments, command: node src/payments.mjs }
  - { name: app, count: 1, command: node src/app.mjs, depends_on: { db: service_healthy }, healthcheck: curl -sf localhost:3000/health }
workload: { kind: commands, folder: tests, clients: 1 }
duration: 30s
