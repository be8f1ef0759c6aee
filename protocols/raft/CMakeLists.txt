seedbed_protocol(raft CHECKS register
  SOURCES administrator.cpp configuration.cpp election.cpp invariants.cpp log.cpp measures.cpp
          membership.cpp protocol.cpp reads.cpp replication.cpp server.cpp snapshot.cpp
          election_invariants.cpp leader_invariants.cpp liveness_invariants.cpp
          state_invariants.cpp follower_reads.cpp service_form.cpp trailing_log.cpp witnesses.cpp)
