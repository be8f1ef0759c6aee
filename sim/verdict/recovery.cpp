// Finds out from the operations of a window whether the service works again.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"
#include "sim/verdict/kinds.h"

namespace seedbed::verdict {

namespace {

std::size_t count_successes(const Operations& operations) {
  return static_cast<std::size_t>(
      std::ranges::count(operations, Completion::kOk, &Operation::completion));
}

/// Whether single operations may still fail although the service has recovered.
bool may_lose_requests(const Evidence& evidence) {
  if (evidence.faults.removed_a_node) return true;
  return evidence.conditions.has_recovery_phase ? evidence.faults.destroyed_data
                                                : evidence.conditions.is_lossy;
}

/// The second half of the operations that ended before the first fault, which shows how the service
/// behaves once it has started.
Operations before_the_faults(const Case& c) {
  if (c.promise.may_shed_load) return {};
  const Time first_fault = std::min(c.evidence.faults.first.value_or(Time::never()),
                                    c.evidence.conditions.fault_phase_end);
  Operations early;
  for (const Operation& op : c.evidence.operations) {
    if (op.returned_at < first_fault) early.push_back(&op);
  }
  early.erase(early.begin(), early.begin() + std::ssize(early) / 2);
  return early;
}

bool owes_every_response(const Case& c) {
  if (c.promise.clients_retry) return true;
  const Operations early = before_the_faults(c);
  const auto is_served = [](const Operation* op) { return metrics::is_served(*op); };
  return !early.empty() && std::ranges::all_of(early, is_served);
}

Finding not_recovered(const Case& c, Finding finding) {
  finding.message =
      fmt::format("all faults ended at {} and the service had {} to recover, but {}",
                  to_text(c.window.faults_end), to_text(c.window.bound()), finding.message);
  return finding;
}

/// Finds a client without any response to at least this many operations. After the loss of a
/// server, half of the operations may fail. That must not hide such a client, above all in a closed
/// loop, where it starts few operations.
Found unanswered_client(const Case& c, std::size_t attempts) {
  const Conditions& conditions = c.evidence.conditions;
  if (!c.promise.clients_retry || !c.promise.clients_try_other_servers) return std::nullopt;
  if (conditions.is_lossy && !conditions.has_recovery_phase) return std::nullopt;
  std::map<NodeId, Operations> clients;
  for (const Operation* op : c.late) clients[op->client].push_back(op);
  const auto has_answer = [](const Operation* op) { return is_answered(*op); };
  for (const auto& [client, own] : clients) {
    if (own.size() < attempts || std::ranges::any_of(own, has_answer)) continue;
    return Finding{.message = fmt::format("no operation of {} got a result ({} attempted)",
                                          c.evidence.names(client), own.size()),
                   .shape = "a client is never served",
                   .node = client};
  }
  return std::nullopt;
}

}  // namespace

Case::Case(const Promise& owed, const Evidence& seen, const Window& examined)
    : promise(owed), evidence(seen), window(examined) {
  if (promise.workload == nullptr) return;
  const Workload& workload = *promise.workload;
  const auto is_up = [&](NodeId n) {
    return n.value <= evidence.servers.size() && evidence.servers[n.value - 1].is_up;
  };
  for (const Operation& op : evidence.operations) {
    if (!window.contains(op) || op.function == workload.of_one_server) continue;
    if (evidence.stranded_clients.contains(op.client)) continue;
    const NodeId server = workload.addressee != nullptr ? workload.addressee(op) : kNobody;
    if (!server || is_up(server)) late.push_back(&op);
  }
  successes = count_successes(late);
}

bool has_other_proof(const Case& c) {
  const Conditions& conditions = c.evidence.conditions;
  if (conditions.ended_early) return true;
  if (conditions.recovered_early && c.late.size() < kEnoughOperations) return true;
  const std::size_t usual = c.evidence.undisturbed_successes.value_or(0);
  return usual > 0 && 2 * c.successes >= usual;
}

Found no_recovery_promised(const Case& c) {
  const std::string& why = c.evidence.faults.beyond_recovery;
  if (why.empty() || c.evidence.conditions.ended_early) return std::nullopt;
  return Finding{why};
}

Found too_few_operations(const Case& c) {
  if (c.late.size() >= (may_lose_requests(c.evidence) ? kEnoughOperations : 1)) return std::nullopt;
  return Finding{fmt::format("the run was too short: {} began {} or more after the last fault",
                             c.late.empty() ? "no operation" : "too few operations",
                             to_text(c.window.bound()))};
}

Found no_fault_to_blame(const Case& c) {
  if (c.evidence.undisturbed_successes != 0U) return std::nullopt;
  return Finding{fmt::format("only {} of {} requests succeeded, but no fault caused the failures",
                             c.successes, c.late.size())};
}

Found unanswered_operations(const Case& c) {
  const Operations& late = c.late;
  if (late.empty() || !owes_every_response(c)) return std::nullopt;
  const bool has_recovery_phase = c.evidence.conditions.has_recovery_phase;
  // "The outcome is unknown" is a response, too, as long as most requests get a better one.
  const auto is_unknown = [](const Operation* op) {
    return op->completion == Completion::kInfo && !op->timed_out &&
           op->returned_at != Time::never();
  };
  const bool excuses_unknown = (has_recovery_phase || !c.promise.may_shed_load) &&
                               2 * std::ranges::count_if(late, is_unknown) < std::ssize(late);
  const auto is_unanswered = [&](const Operation* op) {
    return !is_answered(*op) && !(excuses_unknown && is_unknown(op));
  };
  const auto unanswered = static_cast<std::size_t>(std::ranges::count_if(late, is_unanswered));
  std::size_t excused = 0;
  if (may_lose_requests(c.evidence)) {
    excused = has_recovery_phase ? late.size() / 2 : late.size() - 1;
  }
  if (unanswered <= excused) return std::nullopt;
  const Operation& first = **std::ranges::find_if(late, is_unanswered);
  std::string message = fmt::format(
      "the {}{} that {} started at {} got {}{}", first.function,
      first.asked.empty() ? fmt::format(" of key {}", first.command.key) : "",
      c.evidence.names(first.client), to_text(first.invoked_at),
      first.timed_out || first.returned_at == Time::never() ? "no response" : "an error",
      unanswered == 1 ? "" : fmt::format(" ({} operations failed in all)", unanswered));
  return not_recovered(c, {std::move(message), "the service did not come back",
                           std::min(first.returned_at, c.evidence.now), first.client, first.id});
}

Found under_half_succeeded(const Case& c) {
  if (2 * c.successes >= c.late.size() || owes_every_response(c)) return std::nullopt;
  const Operations early = before_the_faults(c);
  if (c.successes > 0 && !early.empty() &&
      2 * c.successes * early.size() >= count_successes(early) * c.late.size()) {
    return std::nullopt;
  }
  return not_recovered(
      c, {fmt::format("of {} later requests only {} succeeded", c.late.size(), c.successes),
          "the services did not come back"});
}

Found everything_rejected(const Case& c) {
  if (c.late.size() < kEnoughOperations || c.successes > 0) return std::nullopt;
  if (!c.evidence.conditions.has_recovery_phase) return std::nullopt;
  return not_recovered(c,
                       {fmt::format("it rejected every later request ({} in total)", c.late.size()),
                        "the service rejects everything"});
}

Found kind_not_recovered(const Case& c) {
  const FinalFailures failures = final_failures(c.promise, c.late);
  if (failures.attempts < kEnoughOfOneKind) return std::nullopt;
  return not_recovered(c, failures.finding());
}

Found client_not_recovered(const Case& c) {
  Found client = unanswered_client(c, kEnoughOperations);
  if (!client) return std::nullopt;
  return not_recovered(c, std::move(*client));
}

Found doubt(const Case& c) {
  if (Found client = unanswered_client(c, 1)) return client;
  const FinalFailures failures = final_failures(c.promise, c.late);
  if (failures.attempts == 0) return std::nullopt;
  return failures.finding();
}

Found lasting_doubt(const Case& c) {
  const Conditions& conditions = c.evidence.conditions;
  const bool had_time = conditions.extended_by > Duration{} && !conditions.recovered_early;
  return had_time && !c.promise.may_shed_load ? doubt(c) : std::nullopt;
}

}  // namespace seedbed::verdict
