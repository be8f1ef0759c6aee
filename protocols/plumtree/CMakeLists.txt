seedbed_protocol(plumtree SOURCES invariants.cpp membership.cpp protocol.cpp recovery.cpp
                 rule_invariants.cpp tree.cpp views.cpp)
