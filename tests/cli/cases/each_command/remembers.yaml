about: The server counts its runs in a file of the host, so no run is like the previous one.
protocol: servers
nodes: 1
duration: 3s
with:
  command: echo >>/project/runs; sleep 0.$(wc -l </project/runs); echo up; sleep 99
  writable: [/project/runs]
