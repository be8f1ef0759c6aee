// The audit of an episode lasts until each client has tried each kind of operation. Waiting for a
// rare kind would be most of its cost, so the clients of real servers try the missing ones first.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/workload/plan.h"

namespace seedbed::detail {

template <class Function>
class AuditMix {
 public:
  /// Call it for each operation that the client invokes.
  void note(Function function, Time now) {
    std::erase_if(tried_, [&](const auto& entry) { return entry.first == function; });
    tried_.emplace_back(function, now);
  }

  /// `draw` must return an operation that depends on the seed of its plan. The result is always one
  /// that the workload could have chosen with some seed.
  auto next(const ClientPlan& plan, Time now, const auto& draw) {
    SEEDBED_ASSERT(plan.has_adapters, "only real servers have episodes");
    constexpr int kMostDraws = 1'000;
    // The end of the load moves closer when an audit begins, and then recedes in short steps.
    if (plan.until < std::exchange(until_, plan.until)) audit_began_ = now;
    if (!audit_began_ || plan.until > now + kRecent || tried_.empty()) return draw(plan);
    const auto [missing, tried_at] = tried_.front();
    if (tried_at >= *audit_began_ && tried_at + kRecent > now) return draw(plan);
    ClientPlan other = plan;
    for (int i = 0; i < kMostDraws; ++i, ++other.seed) {
      if (auto operation = draw(other); operation.function == missing) return operation;
    }
    note(missing, now);  // Only the final reads are of that kind.
    return draw(plan);
  }

 private:
  static constexpr Duration kRecent = 1_s;

  std::vector<std::pair<Function, Time>> tried_;  // The latest try of each kind, oldest first.
  Time until_;                                    // The end of the load at the previous draw.
  std::optional<Time> audit_began_;
};

}  // namespace seedbed::detail
