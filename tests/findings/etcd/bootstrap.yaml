about: After a power failure during its first start, the cluster never elects a leader.
protocol: servers
with:
  command: sh ../../../scenarios/servers/etcd/start.sh
  client: /usr/bin/python3 ../../../scenarios/servers/etcd/adapter.py
  warmup: 2s
nodes: 3
duration: 6s
workload: { kind: kv, clients: 3 }
chaos:
  - at: 0s
    after: reaches "^sync /data/etcd/member/snap/db$ @ v3alarm.AlarmStore.restore"
    crash: all
    for: 10ms
