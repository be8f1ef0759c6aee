// Finds requests that kept failing after a fault had ended.
#include "sim/verdict/streaks.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"

namespace seedbed::verdict {

namespace {

/// When the faults ended, and when the time in `promise.recovery` did.
Time promised_start(const Case& c) {
  return c.evidence.faults.end - c.evidence.faults.added_by_loss;
}
Time promised_end(const Case& c) {
  return std::max(promised_start(c) + c.promise.recovery_time, c.evidence.extension.examined_from);
}

/// A time that the user has stated holds on any network, as `promise.recovery` or as the
/// `with.recovery` of a server with adapters. A model derives its own for a reliable network.
bool is_recovery_time_binding(const Case& c) {
  return c.promise.is_recovery_time_own ||
         (!c.promise.derives_recovery_time && c.promise.declares_recovery_time &&
          c.promise.workload != nullptr && !c.promise.workload->runs_commands);
}

bool must_recover_in_time(const Case& c) {
  const Faults& faults = c.evidence.faults;
  return is_recovery_time_binding(c) && !c.promise.sheds_load && faults.first &&
         faults.beyond_recovery.empty() && !faults.loss_is_unstated;
}

/// Whether the faults include a network that has not stopped losing messages.
bool has_lasting_loss(const Case& c) {
  return c.evidence.still_loses_messages() && c.evidence.disturbances.is_network_a_fault;
}

/// Where a few requests decide, background loss excuses this much of the time that one has taken.
Duration wait_for_losses(const Case& c, const Operation& op) {
  return c.evidence.disturbances.wait_for_losses(op.client, op.invoked_at,
                                                 std::min(op.returned_at, c.evidence.now));
}

/// Such a failure says nothing about how reliable a service is without faults.
bool may_have_lost_packet(const Case& c, const Operation& op) {
  return (c.promise.has_transport || c.evidence.disturbances.has_background_loss()) &&
         !metrics::is_served(op) && op.returned_at < c.evidence.faults.first &&
         op.returned_at - op.invoked_at >= kShortestTimeout &&
         c.evidence.disturbances.lost_message(op.invoked_at, op.returned_at);
}

/// Returns the kinds that each server must serve. Unless the promise says more, those are the kinds
/// that several served before the faults and none refused, so that none is a standby.
std::set<std::string_view> kinds_of_each_server(const Case& c) {
  std::map<std::string_view, std::set<NodeId>> served, refused;
  for (const Operation& op : c.evidence.attempts()) {
    served[op.function];
    if (op.returned_at >= c.evidence.faults.first.value_or(Time::never())) continue;
    if (may_have_lost_packet(c, op)) continue;
    (metrics::is_served(op) ? served : refused)[op.function].insert(op.server);
  }
  std::set<std::string_view> kinds;
  for (const auto& [kind, servers] : served) {
    const bool has_no_standby = servers.size() > 1 && std::ranges::includes(servers, refused[kind]);
    if (c.promise.serving == PromisedServers::kAll ||
        (c.promise.serving == PromisedServers::kAsBefore && has_no_standby))
      kinds.insert(kind);
  }
  return kinds;
}

/// Whether a disturbance may have come between `since` and the end of the attempt, or within the
/// given time before.
bool may_be_disturbed(const Case& c, Time since, const Operation& op, Duration within = {}) {
  const Evidence& evidence = c.evidence;
  return evidence.conditions.has_unrecorded_stress || !evidence.extension.overload.empty() ||
         evidence.disturbances.faults_explain({.began = since,
                                               .ended = std::min(op.returned_at, evidence.now),
                                               .node = op.server,
                                               .has_to_adapt = true},
                                              within);
}

bool is_interrupted(const Case& c, Time since, const Operation& op) {
  const bool is_calm = since >= promised_start(c) && !has_lasting_loss(c);
  return !is_calm && may_be_disturbed(c, since, op);
}

/// A later fault may end an outage, but it does not excuse what has failed before it. Any other
/// time than the scenario's promise begins only after the last fault.
bool is_late(const Case& c, const Operation& op) {
  return (op.invoked_at > promised_end(c) && !has_lasting_loss(c)) ||
         (c.promise.is_recovery_time_own &&
          !may_be_disturbed(c, op.invoked_at, op, c.promise.recovery_time));
}

/// Returns the finding that an attempt has missed the recovery time.
Finding missed_recovery(const Case& c, const Operation& op, std::string_view what, NodeId server) {
  const Time end = promised_start(c), due = promised_end(c);
  const std::string context =
      op.invoked_at >= end && op.returned_at > due
          ? fmt::format("all faults ended at {} and the service had {} to recover", to_text(end),
                        to_text(due - end))
          : fmt::format("the service has {} to recover from each fault",
                        to_text(c.promise.recovery_time));
  return {fmt::format("{}, but {}", context, what), "the service did not come back", op.invoked_at,
          server};
}

/// Returns how many failures in a row background loss would cause less than once in a million
/// times. It estimates their rate from the attempts before the faults, by Laplace's rule.
std::size_t failures_beyond_chance(const Case& c, const Series& series) {
  SEEDBED_ASSERT(series.lost_at_first <= series.tried_at_first, "each failure is an attempt");
  if (!c.evidence.disturbances.has_background_loss()) return 0;
  constexpr std::uint64_t kCertain = 1'000'000'000, kNegligible = kCertain / 1'000'000;
  std::size_t failures = 0;
  for (std::uint64_t chance = kCertain; chance > kNegligible; ++failures)
    chance = chance * (series.lost_at_first + 1) / (series.tried_at_first + 2);
  return failures;
}

bool has_tried_all_servers(const Case& c, const Operation& op) {
  return op.failed_over && c.promise.clients_fail_over;
}

bool is_outage(const Case& c, const Series& series, const Operations& streak) {
  const auto is_spared = [&](NodeId n) {
    return std::ranges::none_of(streak, [&](const Operation* op) {
      return op->server == n || has_tried_all_servers(c, *op);
    });
  };
  return streak.size() >= kFew && streak.size() >= failures_beyond_chance(c, series) &&
         std::ranges::none_of(series.servers, is_spared);
}

/// Background loss may cause an outage of its own, for example through an election, after the
/// service has recovered from the faults. That outage has the recovery time too, but only once.
bool is_brief_relapse(const Case& c, const Series& series, const Operations& streak) {
  const Operation& first = *streak.front();
  const auto place = std::ranges::find(series.since_first_fault, &first);
  if (!c.evidence.disturbances.has_background_loss() || place == series.since_first_fault.begin())
    return false;
  const Operation& before = **std::prev(place);
  return metrics::is_served(before) && !is_interrupted(c, before.invoked_at, first) &&
         streak.back()->invoked_at - first.invoked_at <= c.promise.recovery_time &&
         c.evidence.disturbances.lost_message(first.invoked_at - c.promise.recovery_time,
                                              first.returned_at);
}

std::string describe_streak(const Case& c, const Operations& streak, NodeId server) {
  return fmt::format("{} `{}` requests{} failed in a row, from {} to {}", streak.size(),
                     streak.front()->function, server ? " to " + c.evidence.names(server) : "",
                     to_text(streak.front()->invoked_at), to_text(streak.back()->invoked_at));
}

/// Returns the intact servers that serve at some time, or none if the service is unreliable even
/// before the faults.
std::set<NodeId> reliable_servers(const Case& c) {
  std::set<NodeId> servers;
  StartUp start_up;
  for (const Operation& op : c.evidence.attempts()) {
    if (may_have_lost_packet(c, op)) continue;
    start_up.add(op);
    if (metrics::is_served(op)) servers.insert(op.server);
    else if (start_up.is_over_for(op) && op.returned_at < c.evidence.faults.first) return {};
  }
  if (c.promise.clients_fail_over) return servers;
  std::erase_if(servers, [&](NodeId n) { return n && c.evidence.server(n).is_harmed; });
  return servers;
}

/// Sparse requests may never fail kFew times in a row. It is enough that nothing has been served
/// since a fault, and that a late request has failed at each server. A client's first failure
/// at one server proves nothing, because it may only have found its old connection broken.
Found late_end_of_outage(const Case& c, bool losses_excuse) {
  const std::set<NodeId> servers = reliable_servers(c);
  std::set<NodeId> untried;  // It is empty unless the service is down.
  std::set<std::pair<NodeId, NodeId>> failed;
  Time previous;
  for (const Operation& op : c.evidence.attempts()) {
    if (op.invoked_at < c.evidence.faults.first || !is_decided_attempt(c, op)) continue;
    const Time since = std::exchange(previous, op.invoked_at);
    if (metrics::is_served(op)) {
      untried.clear();
      continue;
    }
    if (is_interrupted(c, since, op)) untried = servers, failed.clear();
    if (untried.empty() || is_interrupted(c, op.invoked_at, op) ||
        (losses_excuse && wait_for_losses(c, op) > Duration{}))
      continue;
    const bool has_tried_all = has_tried_all_servers(c, op);
    const bool is_first = failed.emplace(op.client, has_tried_all ? kNobody : op.server).second;
    if ((is_first && !has_tried_all) || !is_late(c, op)) continue;
    if (untried.erase(op.server); !untried.empty() && !has_tried_all) continue;
    const std::string what = fmt::format("every request until {} failed", to_text(op.invoked_at));
    return missed_recovery(c, op, what, kNobody);
  }
  return std::nullopt;
}

/// How long a request of this kind may take, judged by those outside the faults and the outage.
Duration usual_wait(const Case& c, std::string_view kind, Time end_of_outage) {
  constexpr Duration kSlack = 250_ms;
  Duration longest;
  for (const Operation& op : c.evidence.attempts()) {
    const bool is_usual =
        op.returned_at < c.evidence.faults.first || op.invoked_at >= end_of_outage;
    if (op.function == kind && is_usual && metrics::is_served(op))
      longest = std::max(longest, op.returned_at - op.invoked_at);
  }
  return longest + kSlack;
}

/// A server that hangs causes few failures, or none if its clients are patient. A client's first
/// request may have used a broken connection, so it counts only if it is served in the end.
Found late_first_response(const Case& c, const Series& series, NodeId server) {
  if (!c.promise.has_transport || has_lasting_loss(c)) return std::nullopt;
  const Time due = promised_end(c);
  Time back = c.evidence.now;
  for (const Operation* op : series.attempts) {
    if (metrics::is_served(*op)) back = std::min(back, op->returned_at);
  }
  std::set<NodeId> untried = series.servers;
  std::set<std::pair<NodeId, NodeId>> tried;
  for (const Operation* op : series.attempts) {
    if (op->client.value <= c.evidence.servers.size()) continue;  // A service may be polling.
    const bool is_first = tried.emplace(op->client, op->server).second;
    if (is_first && (!metrics::is_served(*op) || op->invoked_at > due)) continue;
    if (op->returned_at == Time::never()) continue;  // Its client may have stopped waiting.
    const Time from = std::max(op->invoked_at, due), until = std::min(op->returned_at, back);
    if (until <= from ||
        until - from <= usual_wait(c, op->function, back) + wait_for_losses(c, *op))
      continue;
    if (untried.erase(op->server); !untried.empty()) continue;
    const std::string what =
        fmt::format("a `{}` request to {} was still waiting at {}, and none had succeeded",
                    op->function, c.evidence.names(op->server), to_text(until));
    Finding finding = missed_recovery(c, *op, what, server);
    finding.at = until;
    return finding;
  }
  return std::nullopt;
}

}  // namespace

std::map<std::pair<std::string_view, NodeId>, Series> series_of(const Case& c, bool by_server,
                                                                Time end) {
  const Faults& faults = c.evidence.faults;
  const std::set<std::string_view> of_each = kinds_of_each_server(c);
  std::map<std::pair<std::string_view, NodeId>, Series> all;
  std::set<std::string_view> served;
  for (const Operation& op : c.evidence.attempts()) {
    const bool is_of_each = of_each.contains(op.function);
    // A standby may refuse a connection, and the caller then tries the next address.
    const bool is_passed_on = op.failed_over && !c.evidence.requests.empty() && !is_of_each;
    if (is_passed_on || !is_decided_attempt(c, op)) continue;
    Series& series = all[{op.function, by_server || is_of_each ? op.server : kNobody}];
    const bool is_sample = series.start_up.is_over_for(op) && op.returned_at < faults.first;
    series.start_up.add(op);
    series.tried_at_first += is_sample ? 1U : 0U;
    if (may_have_lost_packet(c, op)) {
      series.lost_at_first += is_sample ? 1U : 0U;
      continue;
    }
    if (metrics::is_served(op)) series.servers.insert(op.server);
    else series.is_flaky |= is_sample;
    if (op.returned_at < faults.first && metrics::is_served(op))
      series.worked_at_first &= metrics::succeeded(op);
    if (op.invoked_at >= end) series.attempts.push_back(&op);
    if (op.invoked_at >= faults.first.value_or(Time{})) series.since_first_fault.push_back(&op);
    series.failed_last = !metrics::is_served(op);
    series.failed_at_first |=
        series.failed_last && op.returned_at < faults.first.value_or(Time::never());
    if (!series.failed_last) served.insert(op.function);
  }
  for (auto& [key, series] : all)
    series.is_expected =
        !series.servers.empty() || (!series.failed_at_first && served.contains(key.first));
  return all;
}

std::vector<Operations> streaks_in(const Case& c, const Series& series) {
  std::vector<Operations> streaks(1);
  // An abort is a service, unless many came and nothing has worked since the faults.
  if (c.promise.workload != nullptr && !c.promise.may_starve_clients && series.worked_at_first) {
    const auto end = std::ranges::find_if(
        series.attempts, [&](const Operation* op) { return has_worked(c.promise, *op); });
    const Operations first(series.attempts.begin(), end);
    if (first.size() >= kEnough) streaks.insert(streaks.begin(), first);
  }
  for (const Operation* op : series.since_first_fault) {
    const bool has_failed = !metrics::is_served(*op);
    if (const Operations& streak = streaks.back();
        !streak.empty() && (!has_failed || is_interrupted(c, streak.back()->invoked_at, *op)))
      streaks.emplace_back();
    if (has_failed && !is_interrupted(c, op->invoked_at, *op)) streaks.back().push_back(op);
  }
  std::erase_if(streaks, [&](const Operations& streak) { return !is_outage(c, series, streak); });
  return streaks;
}

bool is_never_served_again(const Case& c, const Series& series) {
  return !series.servers.empty() && !series.attempts.empty() &&
         series.attempts.back()->invoked_at > c.due &&
         std::ranges::none_of(series.attempts,
                              [](const auto* op) { return metrics::is_served(*op); });
}

Finding final_streak(const Case& c, const Operations& streak, NodeId server) {
  const char* remedy = server ? " (if it need not serve, set `promise: { serving: any }`)" : "";
  if (c.evidence.faults.loss_is_unstated)
    remedy = " (set `promise: { survives: N }` to the number of losses that it must survive)";
  return {describe_streak(c, streak, server) + ", and none succeeded later" + remedy};
}

bool owes_recovery(const Case& c) {
  return c.evidence.faults.beyond_recovery.empty() && !c.evidence.faults.loss_is_unstated &&
         !c.evidence.still_loses_messages();
}

bool is_decided_attempt(const Case& c, const Operation& op) {
  if (std::min(op.returned_at, op.invoked_at + c.promise.timeout) > c.evidence.now) return false;
  if (c.promise.workload != nullptr && !is_owed(c.promise, c.evidence, op)) return false;
  // An operation counts for its first server, but one that has failed over has tried others too.
  return !op.server || !c.evidence.server(op.server).is_harmed || has_tried_all_servers(c, op);
}

Found late_recovery(const Case& c) {
  if (!must_recover_in_time(c)) return std::nullopt;
  for (const auto& [key, series] : series_of(c, false, promised_start(c))) {
    if (series.is_flaky || series.servers.empty()) continue;
    for (const Operations& streak : streaks_in(c, series)) {
      if (!is_late(c, *streak.back()) || is_brief_relapse(c, series, streak)) continue;
      return missed_recovery(c, *streak.back(), describe_streak(c, streak, key.second), key.second);
    }
    if (Found found = late_first_response(c, series, key.second)) return found;
  }
  return late_end_of_outage(c, /*losses_excuse=*/true);
}

Found outage_or_bad_luck(const Case& c) {
  if (!must_recover_in_time(c)) return std::nullopt;
  const Found found = late_end_of_outage(c, /*losses_excuse=*/false);
  if (!found) return std::nullopt;
  return Finding{found->message +
                 "; lost messages may explain so few failures, so raise `workload.rate`"};
}

std::vector<NodeId> avoided_servers(const Case& c) {
  std::map<NodeId, bool> failed_last;
  std::set<NodeId> recovered;
  for (const Operation& op : c.evidence.requests) {
    if (!op.server || op.failed_over || !is_decided_attempt(c, op)) continue;
    failed_last[op.server] = !metrics::is_served(op);
    if (metrics::is_served(op) && op.invoked_at >= c.evidence.faults.end)
      recovered.insert(op.server);
  }
  std::vector<NodeId> servers;
  for (const auto& [server, has_failed] : failed_last) {
    if (has_failed && !recovered.contains(server)) servers.push_back(server);
  }
  return servers;
}

Found avoided_server(const Case& c) {
  if (c.promise.serving != PromisedServers::kAll || !c.evidence.faults.first || !owes_recovery(c))
    return std::nullopt;
  for (const NodeId server : avoided_servers(c)) {
    if (!c.evidence.server(server).is_up) continue;
    return Finding{fmt::format(
        "the last request to {} failed, and it has served none since the faults ended at {}",
        c.evidence.names(server), to_text(c.evidence.faults.end))};
  }
  return std::nullopt;
}

}  // namespace seedbed::verdict
