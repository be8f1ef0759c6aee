seedbed_protocol(push_sum CHECKS none
  SOURCES invariants.cpp measures.cpp protocol.cpp summer.cpp)
