protocol: raft
nodes: 3
groups:
  - { name: leader }
  - { name: east, count: 2 }
  - { name: east, count: 10000000 }
  - { count: 0, name: 7up }
