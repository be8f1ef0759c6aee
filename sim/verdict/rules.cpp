#include "sim/verdict/rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "sim/base/text.h"

namespace seedbed::verdict {

namespace {

using enum Effect;

std::vector<Rule> rules_of_progress() {
  return {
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
       "A fault affected no node or came during the warm-up, or a Byzantine node never lied."},
      {kProgress, "unlucky kind", kNotChecked, unlucky_kind,
       "A kind of operation never succeeded, but that may be due to chance."},
      {kProgress, "nothing to do", kNotChecked, nothing_to_do,
       "The scenario has no workload and no faults."},
  };
}

Rule rule_of_late_recovery(std::string_view check) {
  return {check, "late recovery", kFail, late_recovery,
          fmt::format("A kind of request that was reliable before the faults failed {} times in a "
                      "row, until after the time in `promise.recovery`. One server is enough if "
                      "several served it before the faults, or with `serving: all`.",
                      kFew)};
}

Rule rule_of_intermittent_errors(std::string_view check) {
  return {
      check, "intermittent errors", kUnknown, intermittent_errors,
      fmt::format("A kind of request succeeded {} or more times before the faults and never "
                  "failed, but after the recovery time it fails in {} or more spells, too often "
                  "for chance. Clients that retry, and `serving: any`, turn this rule off.",
                  kEnough, kSpells)};
}

std::vector<Rule> rules_of_recovery() {
  return {
      {kRecovery, "no promise", kNotChecked, no_recovery_promised,
       "The protocol promises no recovery with its parameters or from a persistent fault, or too "
       "many servers are lost."},
      {kRecovery, "unstated loss", kUnknown, unstated_loss,
       "The service did not survive the loss of a server, and no promise says whether it must."},
      {kRecovery, "no fault to blame", kNotChecked, no_fault_to_blame,
       "Most requests failed in a system that sheds load, but no fault caused that."},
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
       "With `serving: all`, a server has stopped, although no fault removed or damaged it."},
      {kRecovery, "silent server", kUnknown, silent_server,
       fmt::format("A server has sent nothing after {} messages, or after the first request since "
                   "its boot, and the messages of its peers change neither its disk nor its state.",
                   kEnough)},
      {kRecovery, "doubtful duty", kUnknown, doubtful_duty,
       "The audit ended with a failing duty that a design may explain: clients avoid the server, a "
       "client's operations are aborted, or not all servers ever served that kind. With `serving: "
       "all`, these are broken duties."},
      rule_of_intermittent_errors(kRecovery),
      {kRecovery, "open action", kUnknown, open_action,
       "A persistent action is not done, and the run ended sooner."},
      {kRecovery, "too few operations", kNotChecked, too_few_operations,
       fmt::format(
           "The run was not extended, and ends with {} failures of one kind, with no result after "
           "the recovery time, or with fewer than {} operations while requests may be lost.",
           kFew, kEnough)},
  };
}

std::vector<Rule> rules_of_durability_and_serving() {
  return {
      {kDurability, "allowed loss", kNotChecked, allowed_loss,
       "Writes were lost, but the promise allows that with these faults, or each was overwritten "
       "at another server, and no server crashed. `lost_writes: forbid` turns this rule off."},
      {kDurability, "lost write", kFail, lost_write,
       "An acknowledged write is missing at the end of the run."},
      {kDurability, "nothing verified", kNotChecked, no_verified_write,
       "No acknowledged write was found again, or none from before the last crash."},

      {kServing, "unresponsive server", kFail, unresponsive_server,
       "A real server that had served is still silent after the recovery time."},
      {kServing, "idle server", kUnknown, idle_server,
       "A real server that clients call has never served, or has stopped serving."},
      {kServing, "no final read", kUnknown, no_final_read,
       "No final read succeeded, although no server is lost."},
      {kServing, "no server called", kNotChecked, no_server_called,
       "No request was served after the last fault."},
  };
}

std::vector<Rule> rules_of_applications() {
  return {
      {kRunning, "exited service", kFail, exited_service,
       "A real server has exited without a restart or after the last fault, or keeps exiting. A "
       "fault has "
       "neither removed it nor damaged its data."},
      {kRunning, "not restarted", kUnknown, service_not_restarted,
       "The run ended before a server was started again."},
      {kRunning, "all lost", kNotChecked, all_services_lost,
       "Each server was removed, or refuses to work with damaged data."},
      {kHealthy, "unhealthy service", kFail, unhealthy_service,
       "A service fails its health check after the recovery time, and no fault excuses it."},
      {kHealthy, "not healthy yet", kUnknown, service_not_yet_healthy,
       "The run ended within the recovery time of such a service."},
      {kHealthy, "excused service", kNotChecked, excused_service,
       "A fault persists, or the service has peers while more servers are lost than "
       "`promise.survives` covers, or every service with a health check is lost."},
      {kCommands, "no driver finished", kUnknown, no_driver_finished,
       "No driver has ended by itself."},
      {kCommands, "unfinished", kUnknown, unfinished_commands,
       "The run ended before its last command, or ran none of its final commands."},
      {kCommands, "before the faults", kUnknown, commands_before_faults,
       "All commands had ended before the scenario's first fault."},
      {kCommands, "nothing reached", kUnknown, no_service_reached,
       "No service accepted a connection of a command, read its datagram, or sent data to it. "
       "`progress: off` turns "
       "this rule off, except in a swarm."},
      {kRecoveryOfCommands, "failed service", kNotChecked, service_known_to_fail,
       "`running` or `healthy` already reports a service."},
      rule_of_late_recovery(kRecoveryOfCommands),
      {kRecoveryOfCommands, "silent service", kUnknown, silent_service,
       fmt::format("After the last fault, a service has left the requests of its last 2 "
                   "connections unanswered, or of {} if it has a health check.",
                   kFew)},
      {kRecoveryOfCommands, "failing service", kUnknown, failing_service,
       fmt::format(
           "A server's last {} requests of a route failed after the faults. If the drivers ended "
           "within the recovery time, a later health check or final command can excuse that.",
           kFew)},
      rule_of_intermittent_errors(kRecoveryOfCommands),
      {kRecoveryOfCommands, "not reached again", kUnknown, service_not_reached_again,
       "With `serving: all`, commands have reached a server only before the last fault."},
      {kRecoveryOfCommands, "nothing audited", kNotChecked, nothing_audited,
       "After the last fault, no health check or final command ran, and no command reached a "
       "service."},
      {kActions, "planned action", kUnknown, planned_action_unmet,
       "An action of `chaos` never exited with code 0."},
      {kActions, "action of a swarm", kNotChecked, swarm_action_unmet,
       "An action of a swarm never did, which the swarm's other faults may explain."},
      {kUpgrades, "partial upgrade", kUnknown, upgrade_unmet,
       "A rolling restart with `command` or `env` has not reached all of its servers."},
  };
}

/// Says what qualifies a pass of `recovery`.
std::string note_on_recovery(const Case& c) {
  const detail::Extension& extension = c.evidence.extension;
  if (extension.recovered_early) return "the run ended once it had recovered";
  std::vector<std::string> notes;
  if (!extension.overload.empty()) {
    notes.push_back(
        fmt::format("the servers were overloaded ({}), and recovered within {}{}",
                    extension.overload, to_text(c.due - c.evidence.faults.end),
                    extension.unloaded_at ? " only with a lower load and faster hardware" : ""));
  } else if (extension.relieved_at) {
    notes.emplace_back(
        "only with a faster network and disks, because the protocol's timeouts are too short for "
        "those of the scenario");
  } else if (extension.calm > Duration{}) {
    notes.push_back(
        fmt::format("the clients continued for {} more to show it", to_text(extension.calm)));
  }
  if (const Found halted = halted_server(c)) notes.push_back(halted->message);
  for (const Duty& duty : c.duties) {
    if (duty.subject != Subject::kService || duty.is_met || !duty.has_worked) continue;
    notes.push_back(fmt::format("no {} was seen to work at the end", describe(c, duty)));
  }
  return fmt::to_string(fmt::join(notes, "; "));
}

}  // namespace

std::string_view name_of(Effect effect) {
  if (effect == kNotChecked) return "not checked";
  return effect == kFail ? "fail" : "unknown";
}

std::span<const Rule> rules() {
  static const std::vector<Rule> kRules = [] {
    std::vector<Rule> all;
    for (const auto part : {rules_of_progress, rules_of_recovery, rules_of_durability_and_serving,
                            rules_of_applications}) {
      for (Rule& rule : part()) all.push_back(std::move(rule));
    }
    return all;
  }();
  return kRules;
}

Decision decide(std::string_view check, const Case& c) {
  for (const Rule& rule : rules()) {
    Found found = rule.check == check ? rule.find(c) : std::nullopt;
    if (!found) continue;
    if (rule.effect != kFail) return {&rule, std::move(found->message)};
    Violation violation{std::string(check),        found->at.value_or(c.evidence.now),
                        c.evidence.events,         {},
                        std::move(found->message), std::move(found->shape)};
    if (found->node) violation.nodes = {found->node};
    if (found->operation) violation.subjects.operations = {*found->operation};
    return {&rule, "", {std::move(violation)}};
  }
  if (check == kRecovery) return {.note = note_on_recovery(c)};
  if (check != kProgress || c.promise.workload != nullptr) return {};
  return {.note = "there is no workload; every fault took effect"};
}

}  // namespace seedbed::verdict
