seedbed_protocol(logical_clocks CHECKS domain
  SOURCES invariants.cpp measures.cpp protocol.cpp rule_invariants.cpp server.cpp)
