name: etcd-upgrade
about: etcd stays linearizable while its members change, and while they are upgraded to Debian's release.
protocol: servers
with:
  command: sh ../start.sh
  upgrade: env ETCD=etcd sh ../start.sh
  add_member: sh members.sh add
  remove_member: sh members.sh remove
  view: sh members.sh view
  client: /usr/bin/python3 ../adapter.py
  # To begin with an older release, run `micromamba create -y -p /tmp/old -c conda-forge etcd=3.4.16`,
  # and add --set with.env.ETCD=/tmp/old/bin/etcd.
  env: { ETCD: etcd }
  needs:
    etcd: apt-get install etcd-server
    etcdctl: apt-get install etcd-client
  roles: { leader: became leader at, follower: became follower at, candidate: became candidate at }
  warmup: 2s
nodes: 3
spares: 1
duration: 26s
settle: 4s
network: { latency: 1ms..5ms }
disk: { sync: 1ms..3ms, torn: 50% }
workload: { kind: kv, clients: 3, keys: 2 }
promise: { survives: 1, changes_at_once: 2 }
chaos:
  - { at: 6s, add_member: n4 }
  - { at: 12s, remove_member: leader }
  - { at: 20s, upgrade_member: all }
