// Finds services that keep failing the requests of test commands.
#include <algorithm>
#include <map>

#include "sim/programs/verdict/program_rules.h"
#include "sim/verdict/streaks.h"

namespace seedbed::verdict {

Found failing_service(const Case& c) {
  if (Found found = silent_service(c)) return found;
  if (Found found = outage_or_bad_luck(c)) return found;
  if (!owes_recovery(c) && !c.evidence.faults.loss_is_unstated) return std::nullopt;
  const bool must_all_serve = c.promise.serving == PromisedServers::kAll;
  Time last_success;
  for (const Operation& op : c.evidence.attempts()) {
    if (metrics::is_served(op)) last_success = op.invoked_at;
  }
  for (const auto& [key, series] :
       series_of(c, c.promise.serving != PromisedServers::kAny, c.evidence.faults.end)) {
    if (series.is_flaky || (!series.is_expected && !must_all_serve)) continue;
    if (is_never_served_again(c, series) && key.second)
      return final_streak(c, series.attempts, key.second);
    const std::vector<Operations> streaks = streaks_in(c, series);
    if (streaks.empty() || series.attempts.empty()) continue;
    if (streaks.back().back() != series.attempts.back()) continue;
    const Operations& streak = streaks.back();
    // Within its recovery time, a service may have come back after the drivers had ended.
    const ApplicationEvidence& application = application_of(c.evidence);
    const bool is_checked_later =
        application.commands.has_passed_final_check ||
        std::ranges::any_of(application.services, &Service::has_health_check);
    const bool is_called_at_end =
        c.evidence.attempts().back().invoked_at >= c.evidence.conditions.audit_begins;
    const bool may_be_back =
        is_checked_later && (last_success > streak.front()->invoked_at || !is_called_at_end);
    if (must_all_serve || !may_be_back || streak.back()->invoked_at > c.due)
      return final_streak(c, streak, key.second);
  }
  return std::nullopt;
}

bool awaits_drivers(const Case& c) {
  const Time now = c.evidence.now;
  if (!c.evidence.faults.first || !c.evidence.faults.beyond_recovery.empty()) return false;
  if (now >= c.due + kWaitForAttempt || late_recovery(c)) return false;
  if (service_not_reached_again(c) || awaits_end_of_errors(c)) return true;
  std::map<NodeId, bool> is_tried;  // Whether a server that had served was called after the faults.
  for (const auto& [key, series] :
       series_of(c, c.promise.serving != PromisedServers::kAny, c.evidence.faults.end)) {
    if (!series.is_expected) continue;
    if (series.failed_last && !series.is_flaky) return true;
    is_tried[key.second] |= !series.attempts.empty();
  }
  return now < c.evidence.faults.end + kWaitForAttempt &&
         std::ranges::any_of(is_tried, [](const auto& entry) { return !entry.second; });
}

}  // namespace seedbed::verdict
