#include "sim/verdict/next_step.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace seedbed::verdict {

namespace {

using detail::Extension;

/// Whether an operation that began after the faults has been in flight for longer than this.
bool has_operation_older_than(const Case& c, Duration age) {
  return std::ranges::any_of(c.evidence.operations, [&](const Operation& op) {
    return op.returned_at == Time::never() && op.invoked_at > c.evidence.faults.end &&
           op.invoked_at < c.evidence.now - age && is_owed(c.promise, c.evidence, op);
  });
}

/// Whether an operation in flight has taken so much longer than the others that it may well fail.
bool has_overdue_operation(const Case& c) {
  const Operations ended = c.since(c.evidence.faults.end);
  Duration usual = c.promise.timeout / 40;
  for (std::size_t i = ended.size() - std::min(ended.size(), kMany); i < ended.size(); ++i) {
    if (metrics::is_served(*ended[i])) usual = std::max(usual, metrics::latency_of(*ended[i]));
  }
  return has_operation_older_than(c, std::min(usual * 2, c.promise.timeout / 2));
}

/// Whether the duty is that of a server which was called only during the faults, and in vain.
bool has_only_met_faults(const Case& c, const Duty& duty) {
  return duty.subject == Subject::kServer && std::ranges::none_of(c.duties, [&](const Duty& other) {
           const bool is_its = other.subject == Subject::kServer && other.id == duty.id;
           return is_its && (other.has_worked || other.is_failing());
         });
}

/// The final reads of an earlier audit may be of a kind that the load never sends.
bool is_part_of_load(const Case& c, const Duty& duty) {
  const Time resumed_at = c.evidence.conditions.resumed_at;
  if (resumed_at == Time{} || !c.evidence.requests.empty()) return true;
  const auto only_reads = c.promise.workload->only_reads;
  return std::ranges::any_of(c.evidence.operations, [&](const Operation& op) {
    return (op.invoked_at < c.evidence.faults.first || op.invoked_at > resumed_at) &&
           op.function == duty.function &&
           (only_reads != nullptr && !only_reads(op)) == duty.writes;
  });
}

bool awaits_attempt(const Case& c, const Duty& duty) {
  if (c.evidence.now >= c.evidence.faults.end + kWaitForAttempt) return false;
  if (!duty.is_untried() && !has_only_met_faults(c, duty)) return false;
  if (!is_part_of_load(c, duty)) return false;
  return duty.subject == Subject::kService || duty.subject == Subject::kClient ||
         (duty.subject == Subject::kServer && !c.promise.clients_fail_over);
}

bool awaits_avoided_server(const Case& c) {
  return c.promise.serving != PromisedServers::kAny && c.evidence.faults.first &&
         c.evidence.now < c.evidence.faults.end + kWaitForSuccess && !avoided_servers(c).empty();
}

/// A rare kind of operation may have had too few attempts to tell bad luck from a bug.
bool needs_more_attempts(const Case& c) {
  constexpr std::int64_t kLongestWait = 8;
  if (c.overtime() >= kWaitForSuccess * kLongestWait) return false;
  return doubtful_duty(c) && std::ranges::all_of(c.duties, [&](const Duty& duty) {
           return !is_in_breach(c, duty) || duty.failures.size() < kFew;
         });
}

/// Gives a service that has not recovered more time, if it is overloaded or has promised no bound.
Extension with_longer_bound(const Case& c, Extension next) {
  const Duration waited = std::min(next.calm, c.due - c.evidence.faults.end);
  const Duration drain = c.evidence.conditions.longest_drain * (next.relieved_at ? 4 : 1);
  const Duration usual = c.promise.declares_recovery_time ? Duration{} : kWaitForSuccess;
  if (waited >= (next.overload.empty() ? usual : drain)) return c.evidence.extension;
  next.examined_from = c.evidence.now + std::max(waited, 2_s);
  next.calm += 1_s;
  return next;
}

Extension decide_next(const Case& c, const std::function<Overload()>& diagnose) {
  const Evidence& evidence = c.evidence;
  Extension next = evidence.extension;
  if (no_recovery_promised(c)) {
    const std::optional<Duration> bound = evidence.conditions.recovery_time_if_relieved;
    if (!bound || next.relieved_at) return next;
    next.relieved_at = evidence.now;
    next.examined_from = evidence.now + *bound;
    next.calm += *bound;
    return next;
  }

  const bool is_lossy = evidence.still_loses_messages();
  const bool has_waited = c.overtime() >= kWaitForSuccess;
  const bool is_overdue = has_overdue_operation(c);
  const bool fails = !is_lossy && (unanswered_operation(c) || collapse(c) || late_recovery(c) ||
                                   (c.overtime() >= kWaitForAttempt && broken_duty(c)));
  // While a backlog had its time to drain, the state may have outgrown the hardware.
  const bool has_not_drained = !next.unloaded_at && with_longer_bound(c, next).calm == next.calm;
  if (fails && (next.overload.empty() || has_not_drained)) {
    Overload overload = diagnose();
    if (next.overload.empty()) next.overload = std::move(overload.sign);
    if (overload.sustains_itself) next.unloaded_at = evidence.now;
    if (overload.sustains_itself && !next.relieved_at) next.relieved_at = evidence.now;
  }
  if (fails) return with_longer_bound(c, std::move(next));
  if (has_waited && !needs_more_attempts(c)) return next;

  const auto is_open = [&](const Duty& d) { return is_in_breach(c, d) || awaits_attempt(c, d); };
  const std::vector<NodeId> servers = servers_to_try(c);
  const bool may_end_early =
      (!evidence.conditions.has_recovery_phase || evidence.conditions.ends_early) &&
      next.examined_from == Time{};
  const bool is_brief = evidence.conditions.is_brief &&
                        std::ranges::all_of(c.since(evidence.conditions.audit_begins),
                                            [](const Operation* op) { return is_answered(*op); });
  const std::size_t sample = next.calm > Duration{} && !is_brief ? kMany : kEnough;
  const bool is_shown =
      (!is_lossy && c.late.size() >= sample) || (may_end_early && works_again(c, sample));
  // If an operation timed out after the clients had stopped, no overload could be diagnosed.
  const bool nears_timeout = !is_lossy && c.promise.retry_after && !evidence.faults.lost_a_node &&
                             has_operation_older_than(c, c.promise.timeout / 2);
  const bool may_fail = (is_overdue && c.overtime() < c.promise.timeout * 2) || nears_timeout ||
                        open_action(c) || awaits_end_of_errors(c) || awaits_avoided_server(c);
  if (is_shown && !may_fail && servers.empty() && std::ranges::none_of(c.duties, is_open)) {
    return next;
  }
  next.tried.insert(next.tried.end(), servers.begin(), servers.end());
  // The steps grow, because each one reads the whole history.
  next.calm += is_brief && next.calm < 3_s
                   ? 250_ms
                   : 1_s * std::max<std::int64_t>(1, next.calm.count() / (4_s).count());
  return next;
}

/// Whether these operations would pass on their own, and no duty is failing.
bool shows_service(const Case& c, Operations recent) {
  // A lossy network excuses nothing here, because the run can continue on a reliable one.
  Evidence reliable = c.evidence;
  reliable.extension.reliable_at = reliable.now;
  if (auto& usual = reliable.undisturbed_successes) *usual = *usual * recent.size() / c.late.size();
  Promise unaudited = c.promise;
  unaudited.is_audited = false;
  Case early(unaudited, reliable);
  early.late = std::move(recent);
  const auto is_failing = [&](const Duty& duty) { return is_in_breach(c, duty); };
  return !unanswered_operation(early) && !collapse(early) &&
         std::ranges::none_of(c.duties, is_failing);
}

}  // namespace

std::vector<NodeId> servers_to_try(const Case& c) {
  const Evidence& evidence = c.evidence;
  if (!c.promise.clients_fail_over || !c.promise.is_audited) return {};
  if (c.promise.serving == PromisedServers::kAny) return {};
  const bool has_time = evidence.extension.calm < kWaitForAttempt;
  std::vector<NodeId> servers;
  for (NodeId n{1}; n.value <= evidence.traffic.size(); ++n.value) {
    const Server& server = evidence.server(n);
    const detail::ServerTraffic& traffic = evidence.traffic[n.value - 1];
    if (!server.is_up || server.is_harmed) continue;
    const auto is_open = [&](const Duty& duty) {
      if (duty.subject != Subject::kServer || duty.id != n.value || duty.is_met) return false;
      const bool is_expected = duty.has_worked || c.promise.serving == PromisedServers::kAll;
      return duty.is_failing() ||
             (is_expected && (server.has_restarted || duty.failed_last) && has_time);
    };
    // An operation counts only for its first server, so one that gets only retries has no duty.
    const bool is_unexamined = c.promise.serving == PromisedServers::kAll &&
                               std::ranges::count(evidence.attempts(), n, &Operation::server) == 0;
    const bool is_quiet = (is_unexamined || (!traffic.has_sent && traffic.from_clients == 0)) &&
                          std::ranges::count(evidence.extension.tried, n) < 2 && has_time;
    if (is_quiet || std::ranges::any_of(c.duties, is_open)) servers.push_back(n);
  }
  // There may be fewer clients than servers, so these take turns.
  std::ranges::stable_sort(
      servers, {}, [&](NodeId n) { return std::ranges::count(evidence.extension.tried, n); });
  return servers;
}

Extension next_step(const Case& c, const std::function<Overload()>& diagnose) {
  Extension next = decide_next(c, diagnose);
  const bool continues = next.calm > c.evidence.extension.calm;
  if (continues && c.evidence.still_loses_messages()) next.reliable_at = c.evidence.now;
  return next;
}

bool works_again(const Case& c, std::size_t sample) {
  Operations recent = c.since(c.evidence.faults.end);
  if (recent.size() < sample ||
      (c.evidence.conditions.has_recovery_phase && has_overdue_operation(c)))
    return false;
  const std::size_t kept = std::max(sample, recent.size() / 2);
  recent.erase(recent.begin(), recent.end() - static_cast<std::ptrdiff_t>(kept));
  return shows_service(c, std::move(recent));
}

std::optional<Time> serves_again(const Case& c, Time after) {
  const Operations all = c.since(after);
  auto sample = static_cast<std::ptrdiff_t>(kEnough);
  if (c.promise.sheds_load) {  // Its failures come in spells, so a short sample shows nothing.
    const Time from = std::min(c.evidence.now, c.evidence.clients_stop()) - kWaitForSuccess / 2;
    if (from < after) return std::nullopt;
    sample = std::max(std::ssize(c.since(from)), static_cast<std::ptrdiff_t>(kMany));
  }
  if (std::ssize(all) < sample || !shows_service(c, {all.end() - sample, all.end()}))
    return std::nullopt;
  const Operations since_faults = c.since(std::min(after, c.evidence.faults.end));
  auto first = since_faults.end() - sample;
  while (first != since_faults.begin() && is_answered(**(first - 1))) --first;
  return (*first)->invoked_at;
}

}  // namespace seedbed::verdict
