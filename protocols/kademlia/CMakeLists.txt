seedbed_protocol(kademlia CHECKS none
  SOURCES blocks.cpp deployment.cpp invariants.cpp lookup.cpp lookups.cpp node.cpp protocol.cpp
          republishing.cpp routing_table.cpp rpc.cpp rule_invariants.cpp)
