# yaml-language-server: $schema=../scenario.schema.json
name: echo
about: The smallest program that is a node - it answers with what it was asked. Begin here with one of your own.
protocol: maelstrom
with: { command: nodes/echo.py }
nodes: 3
duration: 10s
workload: { kind: echo, clients: 3, rate: 20/s }
