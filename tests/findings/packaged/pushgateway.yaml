about: Prometheus's Pushgateway has none of the everyday bugs.
protocol: servers
with:
  needs: { prometheus-pushgateway: apt-get install prometheus-pushgateway }
  env: { TZ: Europe/Berlin }
  server_errors: forbid
  leaks: forbid
  latest_date: 2031-01-01
groups:
  - name: gateway
    command: prometheus-pushgateway --persistence.file=/data/metrics --persistence.interval=2s
duration: 10s
workload:
  kind: http
  requests: ["PUT http://gateway:9091/metrics/job/{id} done 1\n", "DELETE http://gateway:9091/metrics/job/{id}"]
  idempotent: [PUT, DELETE]
slo: { amplification: 50 }
