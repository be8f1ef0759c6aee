# yaml-language-server: $schema=../scenario.schema.json
name: swarm
about: A calm cluster that `sweep --swarm` gives each seed its own faults, weather, variant and size.
protocol: raft
nodes: 5
spares: 1
duration: 6s
settle: 4s
workload: { kind: kv, clients: 3, rate: 20/s, keys: 3, timeout: 2s }
swarm:
  # With pre-vote and check-quorum, five servers stay available when any three links fail for good.
  - chance: 3%
    set: { variant: stable, nodes: 5, with.voters: 0, progress: { within: 3s, from: 1s } }
    chaos:
      - { at: 1s..3s, cut: random(2) }
      - { at: 1s..3s, cut: random(2) }
      - { at: 1s..3s, cut: random(2) }
    without: [faults, network, disk, fault_points, with.election_timeout]
  # Leases with clocks that drift almost as far as drift_bound_ppm allows.
  - chance: 6%
    set: { variant: lease, with.drift_bound_ppm: 110000, clocks: { drift: 100000ppm } }
  # Frequent membership changes, with restarts right after the configuration has changed.
  - chance: 12%
    set: { progress: off }  # So a run has either this item or the first, which needs five voters.
    chaos:
      - { every: 50ms..400ms, one_of: [{ add_server: random }, { add_server: random }, { add_learner: random }, { remove_server: random }, { remove_server: leader }, { change_membership: majority }] }
      - { every: 500ms..2s, after: changed configuration.voters, crash: it, for: 1ms..500ms }
    without: [kill, leave]  # Other runs combine these with membership changes, which often ends liveness.
  # A window so small that flow control limits the leader.
  - chance: 6%
    set: { with.max_entries: 2, with.max_inflight: 4, workload.rate: 20/s }
