protocol: servers
compose: compose.yaml
groups: [{ name: reader, image: host }, { name: writer, image: host }]
duration: 4s
