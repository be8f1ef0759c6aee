name: consul-members
about: Consul stays linearizable while its servers are added and removed.
protocol: servers
with:
  command: sh ../start.sh
  add_member: sh members.sh add
  remove_member: sh members.sh remove
  remove_member_on: member_if_up
  view: sh members.sh view
  client: /usr/bin/python3 ../adapter.py
  env: { READS: consistent }
  needs: { consul: micromamba install -c conda-forge consul }
  roles: { leader: entering leader state, follower: entering follower state }
  warmup: 6s
  recovery: 60s  # The gossip layer retries a failed server only every 30 s.
nodes: 3
spares: 1
duration: 55s
settle: 6s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms }
workload: { kind: kv, clients: 3, keys: 2, think_time: 200ms }
promise: { survives: 1, changes_at_once: 2 }
chaos:
  - { at: 7s, add_member: n4 }
  - { at: 35s, remove_member: leader }
