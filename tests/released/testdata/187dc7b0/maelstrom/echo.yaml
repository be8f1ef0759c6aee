# yaml-language-server: $schema=../scenario.schema.json
name: echo
about: The smallest possible node, which echoes each request. Use it as a starting point for your own program.
protocol: maelstrom
with: { command: nodes/echo.py }
nodes: 3
duration: 10s
workload: { kind: echo, clients: 3, rate: 20/s }
