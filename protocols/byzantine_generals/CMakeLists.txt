seedbed_protocol(byzantine_generals CHECKS none
  SOURCES battle.cpp general.cpp invariants.cpp protocol.cpp rule_invariants.cpp)
