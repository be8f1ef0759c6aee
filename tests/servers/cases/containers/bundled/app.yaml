protocol: servers
groups: [{ name: app, image: ./layout, mounts: { /in: ./empty } }]
duration: 4s
workload: { kind: commands, folder: tests, service: app }
