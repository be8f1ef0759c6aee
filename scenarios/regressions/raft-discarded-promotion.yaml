# yaml-language-server: $schema=../scenario.schema.json
name: discarded-promotion
about: >-
  Only n1 has the promotion of the learner n4. The next leader n2 sends its entries only to n4, and is lost. Now n1 needs the vote
  of n4, and n3 needs that of n1, but both are refused. Unless the learner stands, three of four servers never elect a leader.
protocol: raft
with:
  check_quorum: true
  election_timeout: 200ms..1s
  heartbeat_interval: 20ms
  max_entries: 4
  max_inflight: 1000
  batch_delay: 20ms
  parallel_write: false
  pre_vote: true
  read_index: true
  drift_bound_ppm: 200000
  snapshot_entries: 0
  snapshot_chunk: 1
  disk_stall_timeout: 2s
  voters: 3
nodes: 3
spares: 1
duration: 1s
calm: 11.5s
settle: 4s
seed: 22926498
network: { latency: 1ms }
disk: { sync: 5ms..25ms }
workload:
  kind: kv
  clients: 1
  timeout: 2s
  operations:
    - { at: 471.362265ms, client: c1, server: n1, write: 0, value: 1 }
    - { at: 471.362272ms, client: c1, server: n1, write: 0, value: 2 }
    - { at: 508.100365ms, client: c1, server: n1, write: 0, value: 3 }
    - { at: 962.374524ms, client: c1, server: n2, write: 0, value: 4 }
    - { at: 978.766975ms, client: c1, server: n1, write: 0, value: 5 }
    - { at: 978.766982ms, client: c1, server: n1, write: 0, value: 6 }
    - { at: 978.766989ms, client: c1, server: n1, write: 0, value: 7 }
    - { at: 978.766996ms, client: c1, server: n1, write: 0, value: 8 }
    - { at: 14.5s, client: c1, read: 0 }
chaos:
  - { at: 7ns, join: n4 }
  - { at: 471.361265ms, partition: [[n1, n2, n4], [n3]], for: 104.806055ms }
  - { at: 471.361272ms, torn_write: n2, for: 7ns }
  - { at: 471.361293ms, campaign: [n1, n3] }
  - { at: 471.361307ms, delay_timers: n3, for: 1.000973ms }
  - { at: 472.362273ms, delay_timers: n3, for: 35.737106ms }
  - { at: 472.363272ms, redeliver: { from: n1, to: n2 }, only: RequestVote, sent: 455.478022ms, optional: true }
  - { at: 508.099365ms, add_server: n4 }
  - { at: 576.167327ms, partition: [[n2, n3, n4], [n1]], for: 402.598648ms }
  - { at: 576.167334ms, torn_write: n2, for: 7ns }
  - { at: 978.765982ms, partition: [[n1, n3, n4], [n2]], for: 21.227025ms }
  - { at: 978.765989ms, campaign: [n1, n2, n4] }
  - { at: 999.993021ms, fail_permanently: n2 }
progress: off
expect: pass
