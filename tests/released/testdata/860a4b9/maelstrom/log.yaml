# yaml-language-server: $schema=../scenario.schema.json
name: log
about: A log in partitions, which one program keeps and the others ask. Each client polls from where it had read to.
protocol: maelstrom
with: { command: nodes/log.py }
nodes: 3
duration: 20s
network: { latency: 5ms }
workload: { kind: kafka, clients: 6, rate: 50/s }
