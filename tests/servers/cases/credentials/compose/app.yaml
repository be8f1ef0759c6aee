protocol: servers
compose: compose.yaml
duration: 4s
