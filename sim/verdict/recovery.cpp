// Finds out whether the service works at the end of the run, and whether it did so in time.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

namespace {

std::size_t count_of(const Operations& operations, auto matches) {
  return static_cast<std::size_t>(
      std::ranges::count_if(operations, [&](const Operation* op) { return matches(*op); }));
}

bool lacks_response(const Operation& op) { return op.timed_out || op.returned_at == Time::never(); }

/// The second half of the operations that ended before the first fault, which shows how the service
/// behaves once it has started. The timeouts of a lossy network are not the service's own.
Operations baseline(const Case& c) {
  const Evidence& evidence = c.evidence;
  const Time until = evidence.faults.first.value_or(evidence.conditions.audit_begins);
  Operations early;
  for (const Operation& op : evidence.operations) {
    if (c.promise.sheds_load || (op.timed_out && evidence.conditions.is_lossy)) continue;
    if (op.returned_at < until) early.push_back(&op);
  }
  early.erase(early.begin(), early.begin() + std::ssize(early) / 2);
  return early;
}

/// Whether each late operation that was not served got a response, and followed one of its client
/// that was served. A slow recovery begins with failures instead.
bool has_only_sporadic_refusals(const Case& c) {
  std::map<NodeId, bool> was_served;
  for (const Operation* op : c.since(c.evidence.faults.end)) {
    const bool follows_success = std::exchange(was_served[op->client], is_answered(*op));
    if (op->invoked_at <= c.due || is_answered(*op)) continue;
    if (lacks_response(*op) || !follows_success) return false;
  }
  return true;
}

Finding not_recovered(const Case& c, Finding finding) {
  const Faults& faults = c.evidence.faults;
  std::string context =
      faults.end == Time{} ? "there was no fault"
                           : fmt::format("all faults ended at {} and the service had {} to recover",
                                         to_text(faults.end), to_text(c.due - faults.end));
  if (!faults.persistent.empty()) {
    context =
        fmt::format("the service must tolerate the persistent {}, and had until {} to recover",
                    faults.persistent, to_text(c.due));
  }
  finding.message = fmt::format("{}, but {}", context, finding.message);
  return finding;
}

/// Whether the duty has failed so often, or for so long, that more attempts are pointless.
bool is_proven(const Case& c, const Duty& duty) {
  if (duty.failures.back()->invoked_at <= c.due || c.evidence.still_loses_messages()) return false;
  const bool has_waited = c.overtime() >= kWaitForSuccess && duty.subject != Subject::kKey;
  return duty.failures.size() >= (has_waited ? kFew : kMany);
}

/// Whether no correct design explains the failure of this duty. One that only the leader serves
/// could explain that of a server, and starvation that of a client.
bool is_promised(const Case& c, const Duty& duty) {
  if (duty.subject <= Subject::kKey || c.promise.serving == PromisedServers::kAll) return true;
  if (duty.subject == Subject::kServer || count_of(duty.failures, metrics::is_served) > 0) {
    return false;
  }
  const auto never_served = [&](const Duty& other) {
    return other.subject == Subject::kServer && other.function == duty.function &&
           other.worked_at_first == false;
  };
  return c.promise.clients_fail_over ||
         (duty.has_worked && std::ranges::none_of(c.duties, never_served));
}

Finding finding_of(const Case& c, const Duty& duty) {
  const Operation& first = *duty.failures.front();
  Finding finding{fmt::format("no {} succeeded in the last {} attempt{}, from {} on",
                              describe(c, duty), duty.failures.size(),
                              duty.failures.size() == 1 ? "" : "s", to_text(first.invoked_at))};
  finding.operations = {duty.failures.back()->id};
  if (duty.subject == Subject::kService) {
    finding.shape = fmt::format("no {} succeeds", describe(c, duty));
  } else if (duty.subject == Subject::kKey) {
    finding.shape = "a key is never served";
  } else {
    const bool is_client = duty.subject == Subject::kClient;
    finding.shape = is_client ? "a client is never served" : "a server does not serve any more";
    finding.node = {duty.id};
    if (!first.server || (is_client && c.promise.clients_fail_over)) return finding;
    finding.message += fmt::format(" (if {} need not serve it, set `promise: {{ serving: any }}`)",
                                   c.evidence.names(first.server));
  }
  return finding;
}

}  // namespace

Case::Case(const Promise& owed, const Evidence& seen)
    : promise(owed),
      evidence(seen),
      due(std::max(seen.faults.end + owed.recovery_time, seen.extension.examined_from)) {
  if (promise.workload == nullptr) return;
  if (promise.is_audited) duties = audit(promise, evidence);
  late = since(due);
}

Operations Case::since(Time from) const {
  Operations operations;
  for (const Operation& op : evidence.operations) {
    if (op.invoked_at <= from || !is_owed(promise, evidence, op)) continue;
    if (std::min(op.returned_at, op.invoked_at + promise.timeout) > evidence.now) continue;
    operations.push_back(&op);
  }
  return operations;
}

std::string describe(const Case& c, const Duty& duty) {
  std::string subject;
  if (duty.subject == Subject::kKey) subject = fmt::format(" for key {}", duty.id);
  if (duty.subject == Subject::kClient) subject = " of " + c.evidence.names({duty.id});
  if (duty.subject == Subject::kServer) subject = " to " + c.evidence.names({duty.id});
  return fmt::format("`{}` request{}{}", duty.function, subject, duty.writes ? " that writes" : "");
}

bool is_in_breach(const Case& c, const Duty& duty) {
  if (!duty.is_failing()) return false;
  // Clients may never draw a key again, so it is not awaited after an occasional failure.
  if (duty.subject == Subject::kKey) return duty.failures.size() >= kFew;
  return duty.subject == Subject::kService || duty.has_worked || !c.promise.has_read_only_replicas;
}

Found recovery_turned_off(const Case& c) { return because(c.promise.selection.why_no_recovery); }

Found no_recovery_promised(const Case& c) {
  const std::string& why = c.evidence.faults.beyond_recovery;
  if (why.empty() || c.evidence.extension.recovered_early) return std::nullopt;
  return Finding{why};
}

Found unstated_loss(const Case& c) {
  if (!c.evidence.faults.loss_is_unstated) return std::nullopt;
  const bool serves = count_of(c.since(c.evidence.faults.end), metrics::succeeded) > 0;
  if (serves && !collapse(c) && !broken_duty(c)) return std::nullopt;
  return Finding{
      "the service did not recover from the permanent loss of a server or its data; set "
      "`promise: { survives: N }` to the number of losses that it must survive"};
}

Found no_fault_to_blame(const Case& c) {
  if (c.evidence.undisturbed_successes != 0U) return std::nullopt;
  return Finding{fmt::format("only {} of {} requests succeeded, but no fault caused the failures",
                             count_of(c.late, metrics::succeeded), c.late.size())};
}

Found unanswered_operation(const Case& c) {
  if (c.evidence.still_loses_messages() || c.evidence.faults.lost_a_node || halted_server(c)) {
    return std::nullopt;
  }
  // "The outcome is unknown" is a response. If it is all that clients get, a duty fails.
  const auto is_unanswered = [](const Operation& op) {
    return !is_answered(op) && (lacks_response(op) || op.completion != Completion::kInfo);
  };
  const std::size_t unanswered = count_of(c.late, is_unanswered);
  if (unanswered == 0) return std::nullopt;
  if (!c.promise.retry_after) {
    const Operations early = baseline(c);
    if (early.empty() || count_of(early, metrics::is_served) < early.size()) return std::nullopt;
    // A short baseline may have missed the refusals that contention causes now and then.
    if (has_only_sporadic_refusals(c) && !is_new_rate(unanswered, c.late.size(), early.size()))
      return std::nullopt;
  }
  const Operation& first =
      **std::ranges::find_if(c.late, [&](const Operation* op) { return is_unanswered(*op); });
  std::string message =
      fmt::format("the {}{} that {} started at {} got {}{}", first.function,
                  first.asked.empty() ? fmt::format(" of key {}", first.command.key) : "",
                  c.evidence.names(first.client), to_text(first.invoked_at),
                  lacks_response(first) ? "no response" : "an error",
                  unanswered == 1 ? "" : fmt::format(" ({} operations failed in all)", unanswered));
  return not_recovered(c, {std::move(message),
                           "the service did not come back",
                           std::min(first.returned_at, c.evidence.now),
                           first.client,
                           {first.id}});
}

Found collapse(const Case& c) {
  const bool retries = c.promise.retry_after.has_value();
  const auto is_good = retries ? is_answered : metrics::is_served;
  const std::size_t good = count_of(c.late, is_good);
  if (c.late.size() < kEnough || 2 * good >= c.late.size()) return std::nullopt;
  if (const auto usual = c.evidence.undisturbed_successes; usual && 2 * good >= *usual) {
    return std::nullopt;
  }
  if (good > 0 && !c.promise.sheds_load) {
    if (c.evidence.still_loses_messages()) return std::nullopt;
    const Operations early = retries ? Operations{} : baseline(c);
    if (!early.empty() && 2 * good * early.size() >= count_of(early, is_good) * c.late.size()) {
      return std::nullopt;
    }
  }
  return not_recovered(
      c, {fmt::format("{} of {} later requests succeeded", good, c.late.size()),
          retries ? "the service did not come back" : "the services did not come back"});
}

Found broken_duty(const Case& c) {
  for (const Duty& duty : c.duties) {
    if (!is_in_breach(c, duty) || !is_proven(c, duty) || !is_promised(c, duty)) continue;
    return not_recovered(c, finding_of(c, duty));
  }
  return std::nullopt;
}

Found failure_to_recover(const Case& c) {
  if (Found found = unanswered_operation(c)) return found;
  if (Found found = collapse(c)) return found;
  return broken_duty(c);
}

Found ineffective_action(const Case& c) {
  const std::string& actions = c.evidence.faults.open_actions;
  if (actions.empty() || c.overtime() < kWaitForSuccess) return std::nullopt;
  return Finding{fmt::format("{} was repeated until {}, but never took effect", actions,
                             to_text(c.evidence.now)),
                 "an action never takes effect"};
}

Found open_action(const Case& c) {
  const std::string& actions = c.evidence.faults.open_actions;
  if (actions.empty()) return std::nullopt;
  return Finding{fmt::format("the run ended before {} had taken effect", actions)};
}

Found doubtful_duty(const Case& c) {
  for (const Duty& duty : c.duties) {
    if (!is_in_breach(c, duty) || duty.failures.back()->invoked_at <= c.due) continue;
    const bool has_waited = c.overtime() >= kWaitForSuccess && duty.subject != Subject::kKey;
    // Contention explains a few aborts of one client, even over a long time.
    const Operation& last = *duty.failures.back();
    const bool is_aborted = duty.subject != Subject::kService && !last.failed_over &&
                            metrics::outcome_of(last) == metrics::Outcome::kRejected;
    if ((has_waited && !is_aborted) || duty.failures.size() >= kMany) return finding_of(c, duty);
  }
  return std::nullopt;
}

/// A protocol derives its recovery time from its parameters, so one long timeout can excuse hours.
Found long_outage(const Case& c) {
  if (c.promise.is_recovery_time_own || !c.promise.derives_recovery_time) return std::nullopt;
  const Duration limit = std::max(c.evidence.conditions.duration * kDurationsOfOutage, kLongOutage);
  if (c.evidence.now - c.evidence.faults.end <= limit) return std::nullopt;
  std::map<std::string_view, Operations> failing;
  for (const Operation* op : c.since(c.evidence.faults.end)) {
    Operations& failures = failing[op->function];
    if (!is_answered(*op)) {
      failures.push_back(op);
      continue;
    }
    if (failures.size() >= kFew && op->returned_at - failures.front()->invoked_at > limit) {
      return Finding{fmt::format(
          "no `{}` request succeeded from {} to {}, although `duration` is only {}; set "
          "`promise.recovery` to the time that a recovery may take",
          op->function, to_text(failures.front()->invoked_at), to_text(op->returned_at),
          to_text(c.evidence.conditions.duration))};
    }
    failures.clear();
  }
  return std::nullopt;
}

Found too_few_operations(const Case& c) {
  if (Found found = outage_or_bad_luck(c)) return found;
  const Evidence& evidence = c.evidence;
  for (const Duty& duty : c.duties) {
    if (duty.subject != Subject::kService || duty.is_met || duty.failures.size() < kFew) continue;
    return Finding{"the run was too short to tell why " + finding_of(c, duty).message};
  }
  const bool may_lose = evidence.still_loses_messages() || evidence.faults.lost_a_node;
  // A run that can be extended ends before its recovery time only if the service works again.
  const Operations shown = evidence.conditions.can_extend ? c.since(evidence.faults.end) : c.late;
  if (shown.size() >= kEnough || (!may_lose && count_of(shown, is_answered) > 0))
    return std::nullopt;
  return Finding{fmt::format("the run was too short: {} began {} or more after the last fault",
                             shown.empty() ? "no operation" : "too few operations",
                             to_text(c.due - evidence.faults.end))};
}

}  // namespace seedbed::verdict
