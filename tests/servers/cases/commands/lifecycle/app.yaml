protocol: servers
about: No service is called.
progress: off
with: { warmup: 100s }
groups: [{ name: db, command: sh db.sh /.seedbed/antithesis/sdk.jsonl }]
duration: 110s
workload: { kind: commands, folder: tests }
chaos:
  - { at: 100.5s, isolate: db }
  - { at: 102s, pause: db, for: 1s }
  - { after: logs "refund", crash: db, for: 1s }
