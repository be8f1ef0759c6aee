# episodes_test.cpp inspects the pilot run of this scenario.
protocol: servers
groups: [{ name: api, command: python3 -SB wait.py }]
workload: { kind: commands, command: sleep 60 }
