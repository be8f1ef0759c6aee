protocol: servers
with: { install: cp /project/buggy server, command: /data/server }
nodes: 1
duration: 5s
settle: 1s
