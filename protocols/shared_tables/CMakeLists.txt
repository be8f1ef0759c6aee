seedbed_protocol(shared_tables CHECKS none
  SOURCES gathering.cpp invariants.cpp measures.cpp placement.cpp protocol.cpp rows.cpp
          rule_invariants.cpp server.cpp)
