protocol: servers
nodes: 1
duration: 3s
workload: { kind: http, requests: "GET http://n1:8080/start.sh" }
with:
  command: sh start.sh
  env: { GIVEN: "${FROM_SHELL}" }
