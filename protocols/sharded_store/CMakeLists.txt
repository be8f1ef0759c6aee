seedbed_protocol(sharded_store CHECKS register
  SOURCES coordinator.cpp invariants.cpp measures.cpp placement.cpp protocol.cpp ranges.cpp
          rule_invariants.cpp server.cpp shards.cpp splits.cpp)
