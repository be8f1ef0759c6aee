// Single messages that were lost or delayed.
#pragma once

#include <algorithm>
#include <optional>

#include "sim/base/ids.h"
#include "sim/base/shared_log.h"
#include "sim/base/time.h"

namespace seedbed::detail {

struct Mishap {
  Time sent;
  NodeId from, to;
  /// How much longer it took than any message of a calm network. It is zero if it was lost.
  Duration delay = {};

  bool is_loss() const { return delay == Duration{}; }
};

class Mishaps {
 public:
  void add(const Mishap& mishap) {
    constexpr std::size_t kMostListed = 1 << 16;
    const auto widen = [&](std::optional<Range<Time>>& period) {
      const auto [from, until] = period.value_or(Range<Time>{mishap.sent, mishap.sent});
      period = {std::min(from, mishap.sent), std::max(until, mishap.sent)};
    };
    widen(mishap.is_loss() ? losses_ : delays_);
    if (listed_.size() < kMostListed) listed_.append(mishap);
    else widen(unlisted_);
  }

  const SharedLog<Mishap>& listed() const { return listed_; }
  /// Each of these periods lasts from the first such message to the last.
  const std::optional<Range<Time>>& losses() const { return losses_; }
  const std::optional<Range<Time>>& delays() const { return delays_; }
  const std::optional<Range<Time>>& unlisted() const { return unlisted_; }

 private:
  SharedLog<Mishap> listed_;
  std::optional<Range<Time>> losses_, delays_, unlisted_;
};

}  // namespace seedbed::detail
