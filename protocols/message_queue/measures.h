// The measures of a message queue.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <utility>

#include "protocols/message_queue/tally.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"
#include "sim/interfaces/messages.h"

namespace seedbed::message_queue {

/// The mean time from when a broker first accepts a message until a consumer first begins to
/// process it. Both ends are taken in true time, because the clocks of two nodes need not agree.
class Waiting : public Measure<Waiting> {
 public:
  void look(const World& world, NodeId touched) override;
  void between(Time from, Time until) override { from_ = from, until_ = until; }
  void end(const World&) override { ended_ = true; }
  std::optional<std::int64_t> value() const override;

 private:
  Time from_;
  Time until_ = Time::never();
  std::map<messages::MessageId, Time> accepted_at_;
  std::set<std::pair<messages::MessageId, std::uint32_t>> started_;  // With their queues.
  PerNode<std::uint64_t> begun_;
  Duration sum_;
  std::int64_t count_ = 0;
  bool ended_ = false;
};

/// A count from the tally at the end of the run. `count` is a member of Tally, or a function.
template <auto count>
class Tallied : public Measure<Tallied<count>> {
 public:
  void end(const World& world) override {
    constexpr std::int64_t kOne = 1'000'000'000;  // Measures are in billionths.
    const std::optional<Tally> tally = tally_of(world);
    if (tally) this->value_ = static_cast<std::int64_t>(std::invoke(count, *tally)) * kOne;
  }
};

template <Ended::Why reason>
std::uint64_t dead_because(const Tally& tally) {
  const auto found = tally.dead_by_reason.find(reason);
  return found == tally.dead_by_reason.end() ? 0 : found->second;
}

}  // namespace seedbed::message_queue
