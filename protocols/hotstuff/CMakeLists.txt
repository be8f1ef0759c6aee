seedbed_protocol(hotstuff CHECKS register
  SOURCES chain.cpp invariants.cpp pacemaker.cpp protocol.cpp replica.cpp rule_invariants.cpp)
