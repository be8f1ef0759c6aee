#include "sim/verdict/rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "sim/base/text.h"
#include "sim/verdict/next_step.h"

namespace seedbed::verdict {

namespace {

using enum Effect;

Rule rule_of_stop(std::string_view check) {
  return {check, "stopped run", kUnknown, stopped_run,
          "The run stopped at a violation, or at something that is not simulated."};
}

Rule rule_of_measures(std::string_view check) {
  return {check, "measured run", kNotChecked, measured_run,
          "The run ended as soon as the measures under `published` were taken."};
}

std::vector<Rule> rules_of_invariants() {
  return {
      {kInvariant, "turned off", kNotChecked, invariant_turned_off,
       "`check:` does not list it, or a property of the same name replaces it."},
      rule_of_possible_exemption<kInvariant>(),
      {kInvariant, "violation", kFail, violated_invariant,
       "It did not hold after some event, or at the end."},
      {kInvariant, "omitted", kNotChecked, omitted_invariant,
       "The protocol does not guarantee it with these settings or faults, or it is a rule "
       "invariant and `rules` is off."},
      {kInvariant, "stopped server", kUnknown, invariant_without_server,
       "It is a liveness invariant, and a server that the protocol needs has stopped, although no "
       "fault removed it."},
      {kInvariant, "not due", kNotChecked, liveness_not_due,
       "It is a liveness invariant, and the run has no recovery phase, ended within the recovery "
       "time, or had faults from which no recovery is promised."},
      {kInvariant, "unfinished work", kUnknown, unfinished_work,
       "It could not examine all of the final state, because the protocol still had work to do."},
      {kInvariant, "skipped", kNotChecked, skipped_invariant,
       "It has given a reason of its own why it cannot pass."},
      {kInvariant, "stopped run", kUnknown, final_state_not_reached,
       "It examines the final state, and the run stopped before that."},
      {kInvariant, "no final state", kNotChecked, no_final_state,
       "It examines the final state, and the run ended at its measures, or at the end of a "
       "schedule with a pending timer or sync."},
      {kInvariant, "nothing examined", kNotChecked, vacuous_invariant,
       "Nothing happened that it examines."},
  };
}

std::vector<Rule> rules_of_histories() {
  return {
      {kHistory, "turned off", kNotChecked, history_check_turned_off,
       "`check:` does not list it, or the protocol does not guarantee it with these settings."},
      rule_of_stop(kHistory),
      {kHistory, "nothing examined", kNotChecked, vacuous_history,
       "It does not apply to this workload, no operation that it examines succeeded, or the "
       "protocol still had work to do."},
      {kHistory, "too early", kUnknown, unconverged_history,
       "The replicas differ, but they were read before the recovery time had passed."},
      {kHistory, "violation", kFail, violated_history, "The history breaks the guarantee."},
      {kHistory, "no final read", kNotChecked, no_final_read_promised,
       "It is undecided, and final reads are missing after faults from which no recovery is "
       "promised."},
      {kHistory, "undecided", kUnknown, undecided_history,
       "The history lacks the reads that would decide it, or the search reached its limit."},
      {kHistory, "lost history", kUnknown, observed_doubt,
       "A real server reports a compaction of watched changes that only a fault explains."},
  };
}

Rule rule_of_requests(std::string_view check) {
  return {check, "missed by requests", kUnknown, observed_doubt,
          "Test commands meet the target, but their requests do not, or the load began too late to "
          "measure it."};
}

std::vector<Rule> rules_of_targets() {
  return {
      rule_of_stop(kAvailability),
      {kAvailability, "no operation", kNotChecked, no_operation, "No client began an operation."},
      {kAvailability, "too few served", kFail, low_availability,
       "A smaller fraction of the operations was served than `availability` requires."},
      rule_of_requests(kAvailability),

      rule_of_measures(kSlo),
      rule_of_stop(kSlo),
      {kSlo, "no fault", kNotChecked, no_objective_applies,
       "The objectives are `recovery` without a fault, or `amplification` without an outage."},
      {kSlo, "missed objective", kFail, missed_objective, "An objective was measured, and missed."},
      {kSlo, "unmeasured objective", kUnknown, unmeasured_objective,
       "An objective could not be measured, for example because no operation succeeded."},
      rule_of_requests(kSlo),

      {kSimulation, "unsimulated call", kUnknown, unsimulated_call,
       "A real program did something that is not simulated, which stopped the run."},
      {kSchedule, "impossible step", kUnknown, untaken_step,
       "A step of `schedule` names an event that was not pending, for example because the protocol "
       "has changed."},
  };
}

std::vector<Rule> rules_of_progress() {
  return {
      {kProgress, "incomplete fault", kUnknown, unused_field,
       "The check is turned off, but a Byzantine node never sent the field that it was to "
       "falsify, a rolling restart has not reached all of its servers, or a required experiment "
       "had no effect."},
      {kProgress, "turned off", kNotChecked, progress_turned_off,
       "The scenario has `progress: off`, or the run is part of a swarm."},
      rule_of_measures(kProgress),
      rule_of_stop(kProgress),
      {kProgress, "malformed responses", kFail, only_malformed_responses,
       "A kind of request got responses that break the service's schema, and never succeeded."},
      {kProgress, "nothing acknowledged", kFail, nothing_acknowledged,
       "No operation was acknowledged."},
      {kProgress, "broken kind", kFail, broken_kind,
       fmt::format("A kind of operation never succeeded, and failed {} times (with Maelstrom's "
                   "clients, once) between successes of other kinds.",
                   kFew)},
      {kProgress, "long silence", kFail, long_silence,
       "No operation was acknowledged for longer than `progress: { within }` allows."},
      {kProgress, "failure without a fault", kFail, failure_without_fault,
       "An operation that must always succeed, such as an echo, did not, although no fault was "
       "active and the network loses nothing."},
      {kProgress, "idle faults", kUnknown, idle_faults,
       "A fault that is not `optional` affected no node, message or disk operation, or came during "
       "the warm-up. Or a Byzantine node never lied."},
      rule_of_requests(kProgress),
      {kProgress, "unlucky kind", kNotChecked, unlucky_kind,
       "A kind of operation never succeeded, but that may be due to chance."},
      {kProgress, "nothing to do", kNotChecked, nothing_to_do,
       "The scenario has no workload and no faults."},
  };
}

std::vector<Rule> rules_of_recovery() {
  return {
      {kRecovery, "turned off", kNotChecked, recovery_turned_off,
       "The scenario has no workload, has `recovery: none`, or has no final audit and does not "
       "select the check."},
      {kRecovery, "incomplete run", kNotChecked, incomplete_run,
       "The run stopped early, or ended as soon as its measures were taken."},
      {kRecovery, "no promise", kNotChecked, no_recovery_promised,
       "The protocol promises no recovery with its parameters or from a persistent fault, or too "
       "many servers are lost."},
      {kRecovery, "unstated loss", kUnknown, unstated_loss,
       "The service did not survive the loss of a server, and no promise says whether it must."},
      {kRecovery, "no fault to blame", kNotChecked, no_fault_to_blame,
       "Most requests failed in a system that sheds load, but no fault caused that."},
      rule_of_possible_exemption<kRecovery>(),
      {kRecovery, "unanswered operation", kFail, unanswered_operation,
       "After the recovery time, with all servers and on a reliable network, an operation got no "
       "result, although clients retry or none failed before the faults."},
      {kRecovery, "collapse", kFail, collapse,
       fmt::format(
           "Of {} or more operations after the recovery time, fewer than half got a result. Unless "
           "clients retry, that is also under half of the share without faults.",
           kEnough)},
      {kRecovery, "broken duty", kFail, broken_duty,
       fmt::format("In the final audit, a kind of operation failed {} times in a row, or at least "
                   "{} times and for {}: for all clients, for one key, or for one client.",
                   kMany, kFew, to_text(kWaitForSuccess))},
      rule_of_late_recovery(kRecovery),
      {kRecovery, "ineffective action", kFail, ineffective_action,
       fmt::format("A persistent action is not done {} after the recovery time.",
                   to_text(kWaitForSuccess))},
      {kRecovery, "stopped server", kFail, stopped_server,
       fmt::format(
           "With `serving: all`, a server has stopped, although no fault removed or damaged "
           "it. Or, with `http`, an instance that must serve has failed its last {} calls, "
           "and has never served or is still failing after the recovery time.",
           kFew)},
      {kRecovery, "passive server", kUnknown, passive_server,
       fmt::format(
           "A server takes no part, and neither `serving` nor `workload.standbys` allows "
           "that. It has stopped. Or, with `http`, it has failed all calls since the faults, "
           "or its last {}. Or it has sent nothing after {} messages, or after the first "
           "request since its boot, and the messages of its peers change neither its disk "
           "nor its state.",
           kFew, kEnough)},
      {kRecovery, "doubtful duty", kUnknown, doubtful_duty,
       "The audit ended with a failing duty that a design may explain: clients avoid the server, a "
       "client's operations are aborted, or not all servers ever served that kind. With `serving: "
       "all`, these are broken duties."},
      {kRecovery, "long outage", kUnknown, long_outage,
       fmt::format("After the faults, a kind of operation of a model failed for more than {} times "
                   "`duration` and more than {}, and the scenario has no `promise.recovery`.",
                   kDurationsOfOutage, to_text(kLongOutage))},
      {kRecovery, "avoided server", kUnknown, avoided_server,
       "With `serving: all`, the last request to a real server failed, and it has served none "
       "since the faults, for example because a proxy has ejected it. The audit waits for such "
       "a server until 40s after the faults."},
      rule_of_intermittent_errors(kRecovery),
      {kRecovery, "open action", kUnknown, open_action,
       "A persistent action is not done, and the run ended sooner."},
      {kRecovery, "too few operations", kNotChecked, too_few_operations,
       fmt::format(
           "The run was not extended, and ends with {} failures of one kind, with no result after "
           "the recovery time, or with fewer than {} operations while requests may be lost. Or "
           "nothing was served in time, but lost messages may explain each late failure.",
           kFew, kEnough)},
  };
}

std::vector<Rule> rules_of_durability() {
  return {
      {kDurability, "turned off", kNotChecked, durability_turned_off,
       "The scenario has `lost_writes: allow` or expects a different violation, or the run stopped "
       "early."},
      {kDurability, "allowed loss", kNotChecked, allowed_loss,
       "Writes were lost, but the promise allows that with these faults, or each was overwritten "
       "at another server, and no server crashed. `lost_writes: forbid` turns this rule off."},
      {kDurability, "implied loss", kNotChecked, implied_loss,
       "Writes were lost, but another check has already failed, and the scenario does not name "
       "this one."},
      {kDurability, "too early", kUnknown, unconverged_loss,
       "A write is missing, but the replicas were read before the recovery time had passed."},
      rule_of_possible_exemption<kDurability>(),
      {kDurability, "lost write", kFail, lost_write,
       "An acknowledged write is missing at the end of the run."},
      {kDurability, "nothing verified", kNotChecked, no_verified_write,
       "No acknowledged write was found again, or none from before the last crash."},
  };
}

/// Says what qualifies a pass of `recovery`.
std::string note_on_recovery(const Case& c) {
  const detail::Extension& extension = c.evidence.extension;
  if (extension.recovered_early) return "the run ended once it had recovered";
  std::vector<std::string> notes;
  if (!extension.overload.empty()) {
    notes.push_back(fmt::format(
        "the servers were overloaded ({}), and recovered within {}{}", extension.overload,
        to_text(c.due - c.evidence.faults.end),
        extension.unloaded_at
            ? " only with a lower load and faster hardware, so the overload may be metastable"
            : ""));
  } else if (extension.relieved_at) {
    notes.emplace_back(
        "only with a faster network and disks, because the protocol's timeouts are too short for "
        "those of the scenario");
  } else if (extension.calm > Duration{}) {
    notes.push_back(
        fmt::format("the clients continued for {} more to show it", to_text(extension.calm)));
  }
  if (extension.examined_from > Time{} && extension.overload.empty() &&
      !c.promise.declares_recovery_time) {
    const Time recovered = serves_again(c, c.evidence.faults.end).value_or(c.due);
    notes.push_back(fmt::format("the service is slow: it took {} to recover, but promises no time",
                                rounded_text(recovered - c.evidence.faults.end)));
  }
  if (const Found halted = halted_server(c)) notes.push_back(halted->message);
  for (const NodeId n : avoided_servers(c))
    notes.push_back(c.evidence.names(n) + " was not seen to serve again after the faults");
  for (const Duty& duty : c.duties) {
    if (duty.subject != Subject::kService || duty.is_met || !duty.has_worked) continue;
    notes.push_back(fmt::format("no {} was seen to work at the end", describe(c, duty)));
  }
  return fmt::to_string(fmt::join(notes, "; "));
}

std::string note_on_pass(std::string_view check, const Case& c) {
  if (check == kRecovery) return note_on_recovery(c);
  if (check == kSlo) return describe_objectives(c);
  if (check == kHistory) return c.evidence.history.note;
  if (const auto later = c.evidence.invariant.held_later; check == kInvariant && later)
    return fmt::format("only in a copy of the run that continued for {} more",
                       rounded_text(*later));
  if (check == kInvariant && c.evidence.invariant.is_coverage_assumed) return "(coverage unknown)";
  const bool has_no_workload = check == kProgress && c.promise.workload == nullptr;
  return has_no_workload ? "there is no workload; every fault took effect"
                         : c.evidence.observed.note;
}

}  // namespace

Found possibly_excused_failure(std::string_view check, const Case& c) {
  if (c.evidence.possible_exemption.empty()) return std::nullopt;
  for (const Rule& rule : rules()) {
    Found found = rule.check == check && rule.effect == kFail ? rule.find(c) : std::nullopt;
    if (!found) continue;
    if (!found->violations.empty()) found->message = found->violations.front().message;
    found->message += ". The faults may excuse this: " + c.evidence.possible_exemption;
    return found;
  }
  return std::nullopt;
}

Rule rule_of_late_recovery(std::string_view check) {
  const auto find = [](const Case& c) {
    return late_recovery(c).or_else([&] { return interrupted_majority(c); });
  };
  return {check, "late recovery", kFail, find,
          fmt::format(
              "A kind of request that was reliable before the faults failed {} times in a row, "
              "until after the time in `promise.recovery`, or "
              "in the `with.recovery` of a server with adapters. On a lossy network, it takes "
              "more failures than chance explains. One server is enough "
              "if several served it before the faults, or with "
              "`serving: all`. If nothing has succeeded since that fault, two failures of a client "
              "at each server "
              "suffice, or one of a request that has failed over. So does a request to a real "
              "program that "
              "waits "
              "unusually long beyond the recovery time of the last fault. If a fault hits only a "
              "minority without the leader, the other servers get no more time than "
              "`promise.interruption`.",
              kFew)};
}

Rule rule_of_intermittent_errors(std::string_view check) {
  return {
      check, "intermittent errors", kUnknown, intermittent_errors,
      fmt::format("A kind of request succeeded {} or more times before the faults and never "
                  "failed, but after the recovery time it fails in {} or more spells, too often "
                  "for chance: 26% of the requests after 10 successes, or 3% after 100. Chance "
                  "explains so clean a start in at most 5% of the runs. Clients that retry, and "
                  "`serving: any`, turn this rule off.",
                  kEnough, kSpells)};
}

std::string_view name_of(Effect effect) {
  if (effect == kNotChecked) return "not checked";
  return effect == kFail ? "fail" : "unknown";
}

std::vector<Rule> engine_rules() {
  std::vector<Rule> all;
  for (const auto part :
       {rules_of_invariants, rules_of_histories, rules_of_targets, rules_of_progress,
        rules_of_recovery, rules_of_durability, rules_of_engine_observers}) {
    for (Rule& rule : part()) all.push_back(std::move(rule));
  }
  return all;
}

Decision decide(std::string_view check, const Case& c) {
  for (const Rule& rule : rules()) {
    Found found = rule.check == check ? rule.find(c) : std::nullopt;
    if (!found) continue;
    const std::vector<NodeId> nodes(found->node ? 1 : 0, found->node);
    if (rule.effect != kFail)
      return {&rule, std::move(found->message), {}, {nodes, std::move(found->operations)}};
    if (!found->violations.empty()) return {&rule, "", std::move(found->violations)};
    if (check == kRecovery && (failure_to_recover(c) || late_recovery(c))) add_diagnosis(c, *found);
    else if (check == kRecovery || check == kProgress) found->liveness = Liveness::kUndiagnosed;
    Violation violation{std::string(check),        found->at.value_or(c.evidence.now),
                        c.evidence.events,         nodes,
                        std::move(found->message), std::move(found->shape)};
    violation.liveness = found->liveness;
    violation.subjects.operations = std::move(found->operations);
    return {&rule, "", {std::move(violation)}};
  }
  return {.note = note_on_pass(check, c)};
}

}  // namespace seedbed::verdict
