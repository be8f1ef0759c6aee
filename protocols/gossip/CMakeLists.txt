seedbed_protocol(gossip SOURCES anti_entropy.cpp gossiper.cpp invariants.cpp liveness_invariants.cpp
                 measures.cpp protocol.cpp rule_invariants.cpp rumours.cpp)
