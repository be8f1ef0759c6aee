// Decides which missing messages the dequeues with an unknown outcome can have taken. Each takes at
// most one, while that is in the queue.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "sim/check/history/recorded.h"

namespace seedbed::domain {

/// The operations of a message that was acknowledged once and dequeued once.
struct QueueDelivery {
  std::uint32_t enqueue = 0, dequeue = 0;
};

class UnknownDequeues {
 public:
  struct Assumptions {
    /// Only the oldest message can be taken, and only an empty queue returns none.
    bool is_ordered = false;
    /// A dequeue takes effect during the outage that hid its outcome, or at most as long after it,
    /// as with the retransmissions of TCP.
    bool is_prompt = false;
  };

  UnknownDequeues(const history::Recorded& recorded, std::span<const QueueDelivery> deliveries);

  /// Returns the fewest of these enqueues whose messages remain unexplained, in rising order.
  std::vector<std::uint32_t> cannot_take(std::span<const std::uint32_t> enqueues,
                                         Assumptions assumptions) const;

 private:
  const history::Recorded& recorded_;
  std::vector<std::uint64_t> begins_;  // The position of each such dequeue, in rising order,
  std::vector<std::int64_t> ends_;     // and the time until which it is prompt, which never falls.
  /// By position: when the last of the messages that were acknowledged by then began to leave.
  std::vector<std::pair<std::uint64_t, std::int64_t>> cleared_;
  /// By position: the first response that shows all messages acknowledged before then to be gone.
  std::vector<std::pair<std::uint64_t, std::uint64_t>> overtaken_;
};

}  // namespace seedbed::domain
