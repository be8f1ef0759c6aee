protocol: servers
groups: [{ name: tool, command: sleep 99 }]
duration: 4s
chaos: [{ at: 3s, crash: tool, for: 100ms }]
