protocol: servers
groups:
  - { name: api, command: python3 -SB relay.py }
  - { name: pay, like: stub }
duration: 5s
workload:
  kind: http
  within: 5s
  requests: 'post api/orders {"order": "{uuid}"}'
  operations: 1
  exactly_once: pay POST /charges
  batches: detect
