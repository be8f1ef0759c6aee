seedbed_protocol(cache CHECKS register
  SOURCES application.cpp cache.cpp contents.cpp database.cpp invariants.cpp measures.cpp
          protocol.cpp rule_invariants.cpp write_behind.cpp)
