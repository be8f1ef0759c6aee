about: A server without clients. Each case sets `with`.
protocol: servers
nodes: 1
duration: 6s
settle: 0s
