seedbed_protocol(vr SOURCES invariants.cpp normal_case.cpp protocol.cpp recovery.cpp replica.cpp rule_invariants.cpp
                 state_transfer.cpp view_change.cpp)
