seedbed_protocol(derived_data CHECKS register
  SOURCES invariants.cpp ledger.cpp log.cpp measures.cpp node.cpp protocol.cpp publish.cpp
          rule_invariants.cpp source.cpp view.cpp)
