seedbed_protocol(crdt CHECKS domain
  SOURCES device.cpp invariants.cpp ledger.cpp measures.cpp protocol.cpp ranked_list.cpp text.cpp
          text_invariants.cpp rule_invariants.cpp types.cpp)
