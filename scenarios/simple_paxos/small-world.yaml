# yaml-language-server: $schema=../scenario.schema.json
name: small-world
about: For `seedbed exhaust`. Three processes make two proposals.
protocol: simple_paxos
nodes: 3
duration: 5s
exhaust: { timeouts: 2 }
