#include "sim/explore/why/needed_faults.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "sim/explore/delta_debugging.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/why/record.h"
#include "sim/run/doubt.h"

namespace seedbed {

namespace {

using FaultIndexes = std::vector<std::size_t>;

/// Omitting a fault shifts later events a little. A violation at quite another time is another
/// occurrence of the bug, which says nothing about the faults that this one needs. Nor does one
/// that a sweep would put into another group. A single test can only fail once.
bool is_same_violation(const Violation& a, const Violation& b, const Scenario& scenario) {
  constexpr Duration kMostShift = 500_ms;
  const bool is_near = std::max(a.at - b.at, b.at - a.at) <= kMostShift;
  return a.fingerprint() == b.fingerprint() &&
         (is_near || detail::runtime_search(scenario).is_one_test(scenario));
}

bool fails_with_only(const FaultIndexes& faults, std::shared_ptr<const Scenario> scenario,
                     const Violation& original) {
  Run run(std::move(scenario));
  do {
    const std::size_t next = run.chaos().records().size();
    if (!std::ranges::binary_search(faults, next)) run.leave_out_fault(next);
  } while (run.step());
  const Result result = judge(run);
  if (original.is_doubt) {
    const std::optional<Violation> doubt = detail::violation_or_doubt(result, original.check);
    return doubt && doubt->shape == original.shape;
  }
  for (const CheckResult& check : result.checks) {
    for (const Violation& violation : check.violations) {
      if (is_same_violation(violation, original, run.scenario())) return true;
    }
  }
  return false;
}

}  // namespace

// Omitting one fault at a time is not enough: if either of two faults causes the failure, neither
// would appear to be needed.
NeededFaults needed_faults(const Run& failed, const Violation& violation,
                           const std::function<void(std::size_t done)>& before_run,
                           std::size_t most_runs) {
  const std::shared_ptr<const Scenario> scenario = initial_scenario(failed);
  FaultIndexes all;
  for (std::size_t i = 0; i < failed.chaos().records().size(); ++i) {
    if (!failed.chaos().records()[i].on.empty()) all.push_back(i);
  }
  NeededFaults found;
  const FirstFailing<FaultIndexes> first = [&](std::size_t count,
                                               const auto& faults) -> std::optional<std::size_t> {
    for (std::size_t i = 0; i < count; ++i) {
      found.is_cut_short = found.runs == most_runs;
      if (found.is_cut_short) break;
      before_run(found.runs++);
      if (fails_with_only(faults(i), scenario, violation)) return i;
    }
    return std::nullopt;
  };
  found.needed = fewest(all, first);
  return found;
}

}  // namespace seedbed
