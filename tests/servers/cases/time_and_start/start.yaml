protocol: servers
groups:
  - name: api
    command: python3 -SBu api.py
    env: { JOB: needs_the_database }
    restart: "no"
    depends_on: { db: service_healthy }
  - name: db
    command: python3 -SBu db.py
    healthcheck: { interval: 1s, retries: 1, test: test -e listens }
workload: { kind: http, requests: "GET http://api/", clients: 1 }
