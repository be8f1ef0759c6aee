#include "sim/verdict/rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/text.h"

namespace seedbed::verdict {

namespace {

template <Found (*kFind)(const Case&)>
Found unless_progress_checks(const Case& c) {
  return c.promise.makes_progress ? std::nullopt : kFind(c);
}

constexpr const char* kAsInProgress = "As in `progress`, if that check is off, as in a swarm.";

std::string final_failures_text() {
  return fmt::format(
      "a kind of operation, such as writes, ends with {} or more failures in a row that are also "
      "{} times its earlier attempts",
      kEnoughOfOneKind, kTimesEarlierAttempts);
}

using enum Effect;
using enum Scope;

std::vector<Rule> rules_of_progress() {
  return {
      {kProgress, "malformed responses", kFail, kRun, only_malformed_responses,
       "A kind of request got responses that break the service's schema, and never succeeded."},
      {kProgress, "nothing acknowledged", kFail, kRun, nothing_acknowledged,
       "No operation was acknowledged."},
      {kProgress, "broken kind", kFail, kRun, broken_kind,
       fmt::format("A kind of operation never succeeded, and failed {} times (with Maelstrom's "
                   "clients, once) between successes of other kinds.",
                   kEnoughUnexplained)},
      {kProgress, "long silence", kFail, kRun, long_silence,
       "No operation was acknowledged for longer than `progress: { within }` allows."},
      {kProgress, "failure without a fault", kFail, kAlways, failure_without_fault,
       "An operation that must always succeed, such as an echo, did not, although no fault was "
       "active and the network loses nothing."},
      {kProgress, "kind that stopped", kFail, kRun, kind_that_stopped,
       fmt::format("In a run without faults, {}. If the system may collapse, one success is "
                   "enough.",
                   final_failures_text())},
      {kProgress, "stopped server", kFail, kAlways, stopped_server,
       "A server of a plugin or program has stopped, although no fault removed it or damaged its "
       "disk."},
      {kProgress, "idle faults", kUnknown, kRun, idle_faults,
       "A fault affected no node, or a Byzantine node never lied."},
      {kProgress, "silent server", kUnknown, kRun, silent_server,
       fmt::format("A server of a plugin or program has sent nothing after {} messages, or after "
                   "the first request since its boot.",
                   kEnoughUnanswered)},
      {kProgress, "unserved client", kUnknown, kRun, unserved_client,
       fmt::format("A client of a plugin or program had no success, in all or with one kind of "
                   "operation, in {} attempts while others were served.",
                   kEnoughOfOneKind)},
      {kProgress, "unlucky kind", kNotChecked, kRun, unlucky_kind,
       "A kind of operation never succeeded, but that may be due to chance."},
      {kProgress, "nothing to do", kNotChecked, kRun, nothing_to_do,
       "The scenario has no workload and no faults."},
  };
}

std::vector<Rule> rules_of_recovery() {
  return {
      {kRecovery, "no promise", kNotChecked, kRun, no_recovery_promised,
       "The protocol promises no recovery with its parameters, or too many servers are lost "
       "permanently."},
      {kRecovery, "too few operations", kNotChecked, kWindow, too_few_operations,
       fmt::format("No operation began after the recovery time, or fewer than {} did while "
                   "requests may still be lost.",
                   kEnoughOperations)},
      {kRecovery, "no fault to blame", kNotChecked, kWindow, no_fault_to_blame,
       "Most requests failed in a system that may shed load, but no fault caused that."},
      {kRecovery, "unanswered operations", kFail, kWindow, unanswered_operations,
       "An operation got no response, although clients retry or the service had no failures "
       "before the faults. While requests may still be lost, because a server or its data is gone "
       "or the network is lossy, more than half must be unanswered, or all if there is no "
       "recovery phase."},
      {kRecovery, "under half succeeded", kFail, kWindow, under_half_succeeded,
       "With other clients, fewer than half of the operations succeeded, and fewer than half as "
       "many as without faults."},
      {kRecovery, "everything rejected", kFail, kWindow, everything_rejected,
       fmt::format("In a recovery phase, all of {} or more operations were rejected.",
                   kEnoughOperations)},
      {kRecovery, "kind not recovered", kFail, kWindow, kind_not_recovered,
       fmt::format("After the recovery time, {}.", final_failures_text())},
      {kRecovery, "client not recovered", kFail, kWindow, client_not_recovered,
       fmt::format("A client that retries at other servers got no response to {} or more "
                   "operations.",
                   kEnoughOperations)},
      {kRecovery, "lasting doubt", kUnknown, kWindow, lasting_doubt,
       "One of the last two rules matches but for too few attempts, even in an extended run of a "
       "system that may not shed load."},
      {kRecovery, "stopped server", kFail, kRun, unless_progress_checks<stopped_server>,
       kAsInProgress},
      {kRecovery, "silent server", kUnknown, kRun, unless_progress_checks<silent_server>,
       kAsInProgress},
      {kRecovery, "unserved client", kUnknown, kRun, unless_progress_checks<unserved_client>,
       kAsInProgress},
  };
}

/// Says what qualifies a pass.
std::string note_on_pass(std::string_view check, const Case& c) {
  if (check == kProgress) {
    return c.promise.workload == nullptr ? "there is no workload; every fault took effect" : "";
  }
  const Conditions& conditions = c.evidence.conditions;
  if (conditions.ended_early) return "the run ended once it had recovered";
  if (!conditions.overload.empty()) {
    return fmt::format("the servers were overloaded ({}), so they got {} to recover{}",
                       conditions.overload, to_text(c.window.bound()),
                       conditions.is_relieved ? ", a lower load, and faster hardware" : "");
  }
  if (conditions.is_relieved) {
    return "only with a faster network and disks, because the protocol's timeouts are too short "
           "for those of the scenario";
  }
  if (conditions.extended_by == Duration{}) return "";
  return fmt::format("the clients continued for {} more to show it",
                     to_text(conditions.extended_by));
}

}  // namespace

std::string_view name_of(Effect effect) {
  if (effect == Effect::kNotChecked) return "not checked";
  return effect == Effect::kFail ? "fail" : "unknown";
}

std::span<const Rule> rules() {
  static const std::vector<Rule> kRules = [] {
    std::vector<Rule> all = rules_of_progress();
    for (Rule& rule : rules_of_recovery()) all.push_back(std::move(rule));
    return all;
  }();
  return kRules;
}

Violation violation_of(std::string_view check, const Evidence& evidence, Finding finding) {
  Violation violation{
      std::string(check),         finding.at.value_or(evidence.now), evidence.events, {},
      std::move(finding.message), std::move(finding.shape)};
  if (finding.node) violation.nodes = {finding.node};
  if (finding.operation) violation.subjects.operations = {*finding.operation};
  return violation;
}

Decision decide(std::string_view check, const Promise& promise, const Evidence& evidence) {
  const Case c(promise, evidence, evidence.window);
  Decision decision;
  for (const Rule& rule : rules()) {
    if (rule.check != check || (rule.scope == Scope::kWindow && has_other_proof(c))) continue;
    if (decision.rule != nullptr && rule.scope != Scope::kAlways) continue;
    Found found = rule.find(c);
    if (!found) continue;
    if (rule.effect != Effect::kFail) return {&rule, std::move(found->message)};
    if (decision.rule == nullptr) decision.rule = &rule;
    decision.violations.push_back(violation_of(check, evidence, std::move(*found)));
  }
  if (decision.rule == nullptr) decision.note = note_on_pass(check, c);
  return decision;
}

bool needs_comparison(const Promise& promise, const Evidence& evidence) {
  if (!promise.may_shed_load || !promise.workload->asks_once) return false;
  const Case c(promise, evidence, evidence.window);
  return 2 * c.successes < c.late.size() && !has_other_proof(c) && !no_recovery_promised(c) &&
         !too_few_operations(c);
}

Examination examine(const Promise& promise, const Evidence& evidence, const Window& window) {
  const Case c(promise, evidence, window);
  const bool fails = std::ranges::any_of(rules(), [&](const Rule& rule) {
    return rule.scope == Scope::kWindow && rule.effect == Effect::kFail && rule.find(c);
  });
  return {c.late.size(), fails, !fails && doubt(c)};
}

}  // namespace seedbed::verdict
