#include "sim/run/availability_check.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed {

CheckOutcome check_availability(const Run& run, const std::vector<Operation>& operations) {
  if (operations.empty()) return NotChecked{"availability", "run", "there was no operation"};
  CheckResult check{"availability", "run", Verdict::kPass, "", {}};
  const Probability required = *run.scenario().availability;
  const std::uint64_t ok = run.world().history().count(Completion::kOk);
  if (ok * Probability::kOne >= operations.size() * required.ppb) return check;
  const Operation& first = *std::ranges::find_if(
      operations, [](const Operation& op) { return op.completion != Completion::kOk; });
  const bool ended = first.returned_at != Time::never();
  check.verdict = Verdict::kFail;
  check.violations.push_back(
      {check.name,
       ended ? first.returned_at : first.invoked_at,
       run.world().events(),
       {first.client},
       fmt::format("{} of {} operations succeeded, expected at least {}; the first that did not "
                   "was a {} that {} began at {}, which {}",
                   ok, operations.size(), to_text(required), first.function,
                   run.world().names()(first.client), to_text(first.invoked_at),
                   first.timed_out ? "timed out" : "failed"),
       "too few operations succeeded"});
  return check;
}

}  // namespace seedbed
