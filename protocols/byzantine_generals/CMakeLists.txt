seedbed_protocol(byzantine_generals SOURCES battle.cpp general.cpp invariants.cpp protocol.cpp rule_invariants.cpp)
