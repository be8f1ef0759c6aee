// The costs and benefits of the delivery orders, and the lead of the hybrid clocks.
#pragma once

#include "sim/check/measure.h"

namespace seedbed::logical_clocks {

/// The fraction of deliveries that preceded one of the message's causes.
class Early : public Measure<Early> {
 public:
  void end(const World& world) override;
};

/// The mean time from a message's arrival to its delivery. It has no value if a server has crashed.
class Waits : public Measure<Waits> {
 public:
  void end(const World& world) override;
};

/// Messages per broadcast: all that the network carried, including retransmissions, minus client
/// traffic and heartbeats. It has no value if a server has crashed.
class MessagesOfBroadcast : public Measure<MessagesOfBroadcast> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World& world) override;

 private:
  std::uint64_t sent_ = 0;  // The network's count at the previous event.
  std::uint64_t sent_by_clients_ = 0;
};

/// The largest amount by which a server's hybrid time is ahead of its own wall clock at the end.
class HybridLead : public Measure<HybridLead> {
 public:
  void end(const World& world) override;
};

}  // namespace seedbed::logical_clocks
