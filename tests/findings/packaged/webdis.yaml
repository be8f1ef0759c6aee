about: Webdis, an HTTP interface of Redis, has none of the everyday bugs.
protocol: servers
with: { needs: { webdis: apt-get install webdis }, server_errors: forbid, leaks: forbid, latest_date: 2031-01-01 }
groups:
  - { name: store, like: redis }
  - { name: api, command: webdis webdis.json, depends_on: [store] }
duration: 10s
workload:
  kind: http
  requests: ["PUT http://api:7379/SET/{id} value", "GET http://api:7379/GET/{id}"]
  idempotent: PUT
slo: { amplification: 50 }
