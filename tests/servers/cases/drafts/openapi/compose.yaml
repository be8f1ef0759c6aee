services:
  db: { image: a, ports: [5432] }
  web: { image: b, ports: [3000] }
