protocol: servers
with: { recovery: 2s, actions: { tear: "head -c 99 /dev/zero | tee -a /data/appendonlydir/*.aof" } }
groups: [{ name: db, like: redis, command: --appendonly yes }]
duration: 4s
workload: { kind: commands, folder: tests, operations: 1 }
chaos: [{ at: 3s, action: tear, on: db }, { at: 3100ms, sigkill: db, for: 10ms }]
