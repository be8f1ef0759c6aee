protocol: servers
with: { split: 0%, warmup: 1s }
groups: [{ name: db, like: redis }]
workload: { kind: commands, folder: tests }
chaos: [{ at: 1s, fail_request: SET, status: oom, times: 2 }]
