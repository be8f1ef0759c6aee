protocol: servers
with: { command: db, client: db, needs: { /no/db: get db } }
workload: { kind: set }
