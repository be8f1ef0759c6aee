protocol: servers
with: { install: sh install.sh, command: "cat text; sleep 99" }
nodes: 1
duration: 3s
