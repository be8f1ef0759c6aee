seedbed_protocol(synod CHECKS register
  SOURCES acceptor.cpp fast_round.cpp invariants.cpp learner.cpp membership.cpp proposer.cpp
          protocol.cpp replica.cpp rule_invariants.cpp)
