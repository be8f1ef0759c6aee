protocol: servers
with: { env: { MODE: plain } }
groups:
  - { name: api, command: python3 -SB api.py }
  - { name: pay, like: stub }
duration: 5s
workload:
  kind: http
  within: 5s
  requests: 'post api/orders {"order": "{uuid}"}'
