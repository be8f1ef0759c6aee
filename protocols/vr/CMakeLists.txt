seedbed_protocol(vr CHECKS register
  SOURCES invariants.cpp normal_case.cpp protocol.cpp recovery.cpp replica.cpp rule_invariants.cpp
          state_transfer.cpp view_change.cpp)
