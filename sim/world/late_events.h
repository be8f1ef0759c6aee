// The subsystems of a World (subsystems.h) behind the faults `redeliver` and `delay_timers`.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/kernel/scheduler.h"
#include "sim/world/faults/active_faults.h"
#include "sim/world/node.h"

namespace seedbed {

class World;

namespace detail {

/// Keeps every message between two nodes, so that any of them can arrive again.
class MessageArchive {
 public:
  struct Message {
    Event arrival;
    const PayloadType* type = nullptr;
    Time sent, arrives;       // The second is `never` if the message was lost.
    std::uint64_t epoch = 0;  // That of its sender.
  };

  void turn_on() { is_on_ = true; }
  bool is_on() const { return is_on_; }
  /// They are in the order in which they were sent.
  const std::vector<Message>& messages() const { return messages_; }

  void add(World& w, const Site& from, const Event& arrival, Time arrives);
  /// The message arrives at the present instant.
  void redeliver(World& w, const Message& message);
  /// Whether this is such an arrival. It has taken a long detour, which no present cut affects.
  bool is_redelivery(Time now, const Event& arrival) const;

 private:
  bool is_on_ = false;
  std::vector<Message> messages_;
  std::vector<Event> redelivered_;  // Those of the instant `redelivered_at_`.
  Time redelivered_at_;
};

/// Holds back the timers that are pending when a fault begins. No clock changes.
class TimerDelays {
 public:
  std::uint32_t add_fault(World& w, std::vector<NodeId> nodes);
  void remove_fault(World& w, std::uint32_t id);

 private:
  struct Delay {
    std::uint32_t id = 0;
    std::vector<NodeId> nodes;
  };
  struct Parked {
    EventId id;
    NodeId node;
    Time reading;  // That of the node's monotonic clock at which the timer expires.
  };

  ActiveFaults<Delay> faults_;
  std::vector<Parked> parked_;
};

}  // namespace detail
}  // namespace seedbed
