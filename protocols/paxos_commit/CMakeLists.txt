seedbed_protocol(paxos_commit USES two_phase_commit CHECKS domain transaction
  SOURCES acceptor.cpp leader.cpp protocol.cpp site.cpp)
