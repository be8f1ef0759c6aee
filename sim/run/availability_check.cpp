#include "sim/run/availability_check.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/metrics/outcome.h"

namespace seedbed {

CheckOutcome check_availability(const Run& run, const std::vector<Operation>& operations) {
  if (operations.empty()) return NotChecked{"availability", "run", "there was no operation"};
  CheckResult check{"availability", "run", Verdict::kPass, "", {}};
  const Probability required = *run.scenario().availability;
  // Maelstrom's own check counts a mismatch or an abort as a failure.
  const bool is_maelstrom = run.scenario().workload->maelstrom.is_used;
  const auto counts = is_maelstrom ? metrics::succeeded : metrics::is_served;
  const auto ok = static_cast<std::uint64_t>(std::ranges::count_if(operations, counts));
  if (ok * Probability::kOne >= operations.size() * required.ppb) return check;
  const Operation& first = *std::ranges::find_if_not(operations, counts);
  const bool ended = first.returned_at != Time::never();
  check.verdict = Verdict::kFail;
  check.violations.push_back(
      {check.name,
       ended ? first.returned_at : first.invoked_at,
       run.world().events(),
       {first.client},
       fmt::format("{} of {} operations {}, expected at least {}; the first exception "
                   "was a {} that {} began at {}, which {}",
                   ok, operations.size(), is_maelstrom ? "succeeded" : "were served",
                   to_text(required), first.function, run.world().names()(first.client),
                   to_text(first.invoked_at), first.timed_out ? "timed out" : "failed"),
       "too few operations succeeded"});
  return check;
}

}  // namespace seedbed
