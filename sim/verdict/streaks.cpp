// Finds requests that failed many times in a row after the faults had ended.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

namespace {

/// The attempts of one kind, at one server or at all of them.
struct Series {
  Operations attempts;          // Those after the faults.
  std::set<NodeId> servers;     // Those that have served one at any time.
  bool is_flaky = false;        // One failed after a success, but before the first fault.
  bool worked_at_first = true;  // None was aborted before the first fault.
};

bool counts_in_series(const Case& c, const Operation& op) {
  if (std::min(op.returned_at, op.invoked_at + c.promise.timeout) > c.evidence.now) return false;
  if (c.promise.workload != nullptr && !is_owed(c.promise, c.evidence, op)) return false;
  return !op.server || !c.evidence.server(op.server).is_harmed;
}

std::map<std::pair<std::string_view, NodeId>, Series> series_of(const Case& c, bool by_server) {
  const Faults& faults = c.evidence.faults;
  std::map<std::pair<std::string_view, NodeId>, Series> all;
  for (const Operation& op : c.evidence.attempts()) {
    if (!counts_in_series(c, op)) continue;
    Series& series = all[{op.function, by_server ? op.server : kNobody}];
    if (metrics::is_served(op)) series.servers.insert(op.server);
    else series.is_flaky |= !series.servers.empty() && op.returned_at < faults.first;
    if (op.returned_at < faults.first && metrics::is_served(op))
      series.worked_at_first &= metrics::succeeded(op);
    if (op.invoked_at >= faults.end) series.attempts.push_back(&op);
  }
  return all;
}

/// Returns the runs of at least kFew failures that include each server of the series.
std::vector<Operations> streaks_in(const Case& c, const Series& series) {
  std::vector<Operations> streaks(1);
  // An abort is a service, unless many came and nothing has worked since the faults.
  if (c.promise.workload != nullptr && !c.promise.may_starve_clients && series.worked_at_first) {
    const auto end = std::ranges::find_if(
        series.attempts, [&](const Operation* op) { return has_worked(c.promise, *op); });
    const Operations first(series.attempts.begin(), end);
    if (first.size() >= kEnough) streaks.insert(streaks.begin(), first);
  }
  for (const Operation* op : series.attempts) {
    if (!metrics::is_served(*op)) streaks.back().push_back(op);
    else if (!streaks.back().empty()) streaks.emplace_back();
  }
  std::erase_if(streaks, [&](const Operations& streak) {
    const auto is_spared = [&](NodeId n) {
      return std::ranges::count(streak, n, &Operation::server) == 0;
    };
    return streak.size() < kFew || std::ranges::any_of(series.servers, is_spared);
  });
  return streaks;
}

std::string describe_streak(const Case& c, const Operations& streak, NodeId server) {
  return fmt::format("{} `{}` requests{} failed in a row, from {} to {}", streak.size(),
                     streak.front()->function, server ? " to " + c.evidence.names(server) : "",
                     to_text(streak.front()->invoked_at), to_text(streak.back()->invoked_at));
}

bool owes_recovery(const Case& c) {
  return c.evidence.faults.beyond_recovery.empty() && !c.evidence.faults.loss_is_unstated &&
         !c.evidence.still_loses_messages();
}

}  // namespace

Found late_recovery(const Case& c) {
  if (!c.promise.is_recovery_time_own || c.promise.sheds_load) return std::nullopt;
  if (!c.evidence.faults.first || !owes_recovery(c)) return std::nullopt;
  const Time end = c.evidence.faults.end;
  for (const auto& [key, series] : series_of(c, c.promise.serving == PromisedServers::kAll)) {
    if (series.is_flaky || series.servers.empty()) continue;
    for (const Operations& streak : streaks_in(c, series)) {
      if (streak.back()->invoked_at <= c.due) continue;
      return Finding{
          fmt::format("all faults ended at {} and the service had {} to recover, but {}",
                      to_text(end), to_text(c.due - end), describe_streak(c, streak, key.second)),
          "the service did not come back", streak.back()->invoked_at, key.second};
    }
  }
  return std::nullopt;
}

Found failing_service(const Case& c) {
  if (!owes_recovery(c)) return std::nullopt;
  const bool must_all_serve = c.promise.serving == PromisedServers::kAll;
  Time last_success;
  for (const Operation& op : c.evidence.attempts()) {
    if (metrics::is_served(op)) last_success = op.invoked_at;
  }
  for (const auto& [key, series] : series_of(c, c.promise.serving != PromisedServers::kAny)) {
    if (series.is_flaky || (series.servers.empty() && !must_all_serve)) continue;
    const std::vector<Operations> streaks = streaks_in(c, series);
    if (streaks.empty() || streaks.back().back() != series.attempts.back()) continue;
    const Operations& streak = streaks.back();
    // Within its recovery time, a service may come back after the drivers have stopped.
    const bool failed_final_commands =
        last_success < streak.front()->invoked_at &&
        c.evidence.application.commands.has_passed_final_check &&
        c.evidence.attempts().back().invoked_at >= c.evidence.conditions.audit_begins;
    if (must_all_serve || failed_final_commands || streak.back()->invoked_at > c.due)
      return Finding{describe_streak(c, streak, key.second) + ", and none succeeded later"};
  }
  return std::nullopt;
}

}  // namespace seedbed::verdict
