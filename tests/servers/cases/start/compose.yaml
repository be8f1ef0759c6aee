# Like the image of PostgreSQL, db passes its check while it is still preparing.
services:
  db:
    image: host
    command: [sh, -c, "sleep 1; exec python3 -S /project/listen.py 5432"]
    healthcheck: { test: "true", interval: "${INTERVAL}" }
  migrate:
    image: host
    command: [bash, -c, ": </dev/tcp/db/5432"]
    depends_on: { db: { condition: service_healthy } }
