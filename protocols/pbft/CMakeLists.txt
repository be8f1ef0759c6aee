seedbed_protocol(pbft CHECKS register
  SOURCES catching_up.cpp invariants.cpp normal_case.cpp proofs.cpp protocol.cpp replica.cpp
          rule_invariants.cpp view_change.cpp)
