protocol: raft
