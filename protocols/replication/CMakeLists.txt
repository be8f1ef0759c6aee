seedbed_protocol(replication CHECKS register
  SOURCES chain.cpp chain_clients.cpp chain_monitor.cpp invariants.cpp leader.cpp measures.cpp
          monitor.cpp protocol.cpp reads.cpp rule_invariants.cpp server.cpp)
