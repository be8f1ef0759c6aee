about: The scenario sets a plugin's parameter by its second name.
protocol: naming
with: { request_cost: 2ms }
nodes: 1
duration: 1s
workload: { kind: pings, clients: 1, rate: 20/s }
