services:
  proxy: { image: traefik, volumes: ["/var/run/docker.sock:/var/run/docker.sock"] }
  web: { image: web, depends_on: [proxy], privileged: true }
