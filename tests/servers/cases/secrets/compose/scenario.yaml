protocol: servers
compose: compose.yaml
duration: 5s
workload: { kind: http, requests: "GET http://web:8080/" }
