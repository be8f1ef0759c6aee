seedbed_protocol(commit_over_raft USES raft two_phase_commit CHECKS domain transaction
  SOURCES member.cpp protocol.cpp)
