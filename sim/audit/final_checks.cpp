#include "sim/audit/final_checks.h"

#include <algorithm>

#include "sim/audit/continuation.h"
#include "sim/audit/overload.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::detail {

/// The next wait that the run can afford, if any.
static Duration extra_settling(const Run& run) {
  using verdict::kWaitForSuccess;
  const Scenario& scenario = run.scenario();
  if (!run.violations().empty() || scenario.schedule) return {};
  const bool had_backlog = run.world().backlog_until() > scenario.clients_stop();
  if (run.as_planned().scenario().calm == Duration{} && !had_backlog) return {};
  if (scenario.promise.recovery_time && run.world().now() >= liveness_deadline(run)) return {};
  const Duration so_far = run.extension().settle;
  const bool drains = had_backlog && so_far < kWaitForSuccess * 16 &&
                      run.world().backlog_until() + kWaitForSuccess > run.world().now();
  return drains || so_far <= longest_drain(run) ? std::max(1_s, so_far) : Duration{};
}

std::string_view why_not_eventually(const Run& run) {
  return disturbances_of(run).persistent.faults.empty() ? "" : "a fault persists";
}

void check_final_state(Run& run, InvariantWatches& invariants, Report& report) {
  run.world().note_end_of_faults(end_of_faults(run));
  if (!run.scenario().schedule || is_at_rest(run.world())) invariants.end(run.world(), report);
}

void check_liveness(const Run& run, InvariantWatches& invariants, Report& report) {
  if (!run.scenario().schedule || is_at_rest(run.world()))
    invariants.eventually(run.world(), why_not_eventually(run), report);
  if (run.scenario().calm > Duration{} && why_not_settled(run).empty())
    invariants.settled(run.world(), report);
}

Duration time_to_settle(Run& run) {
  const Duration more = extra_settling(run);
  if (more == Duration{}) return {};
  InvariantWatches trial = run.invariants();
  Report report;
  check_final_state(run, trial, report);
  if (!Continuation::is_possible(run)) check_liveness(run, trial, report);
  return report.empty() ? Duration{} : more;
}

}  // namespace seedbed::detail
