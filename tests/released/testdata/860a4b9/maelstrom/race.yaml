# yaml-language-server: $schema=../scenario.schema.json
name: race
about: Two threads of a program read a file and then write it. That goes wrong only where requests meet, for which it needs a time to work on them, and threads whose order is drawn.
protocol: maelstrom
with: { command: nodes/race.py, processing: 5ms, shuffle: true }
nodes: 1
duration: 10s
workload: { kind: unique-ids, clients: 8, rate: 100/s }
expect: { violates: unique }
