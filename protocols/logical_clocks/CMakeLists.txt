seedbed_protocol(logical_clocks SOURCES invariants.cpp measures.cpp protocol.cpp rule_invariants.cpp server.cpp)
