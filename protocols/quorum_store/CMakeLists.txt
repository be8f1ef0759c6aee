seedbed_protocol(quorum_store SOURCES coordinator.cpp invariants.cpp measures.cpp protocol.cpp replica.cpp rule_invariants.cpp server.cpp)
