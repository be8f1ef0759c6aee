seedbed_protocol(swim CHECKS domain
  SOURCES dissemination.cpp gossip.cpp invariants.cpp joining.cpp measures.cpp notes.cpp probing.cpp
          protocol.cpp rule_invariants.cpp)
