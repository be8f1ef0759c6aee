about: Each kind of dependency. No test command calls a service.
protocol: servers
groups:
  - name: db
    command: sleep 0.6; touch up; exec sleep 99
    healthcheck: { test: [CMD, test, -f, up], timeout: 1s }
  - name: eager
    command: echo began; exec sleep 99
    depends_on: [db]
  - name: migrate
    command: echo began; sleep 0.3
    depends_on: { db: { condition: service_healthy } }
  - name: api
    command: echo began; exec sleep 99
    depends_on: { migrate: service_completed_successfully }
duration: 4s
workload: { kind: commands, folder: tests }
progress: off
