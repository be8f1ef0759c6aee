protocol: servers
nodes: 1
duration: 4s
workload: { kind: http, requests: "GET http://n1:8080/start.sh" }
with:
  command: test -d /data && exec sh start.sh
