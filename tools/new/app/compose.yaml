services:
  payments:
    image: python:3.12-slim
    command: python3 /app/payments.py
    working_dir: /data
    volumes: [".:/app", "charges:/data"]
    restart: always
  api:
    image: python:3.12-slim
    command: python3 /app/api.py
    working_dir: /data
    volumes: [".:/app", /data]
    restart: always
    depends_on: [payments]
    deploy: { replicas: 2 }
volumes:
  charges:
