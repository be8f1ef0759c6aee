about: The cheapest run that starts the tracer. bin/needs uses it.
protocol: servers
nodes: 1
duration: 10ms
settle: 0s
with: { command: sleep 9, warmup: 1ms }
