seedbed_protocol(plumtree CHECKS domain
  SOURCES invariants.cpp membership.cpp protocol.cpp recovery.cpp rule_invariants.cpp tree.cpp
          views.cpp)
