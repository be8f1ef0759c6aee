seedbed_protocol(quorum_store CHECKS register domain transaction
  SOURCES coordinator.cpp invariants.cpp measures.cpp protocol.cpp replica.cpp rule_invariants.cpp
          server.cpp)
