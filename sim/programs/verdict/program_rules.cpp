#include "sim/programs/verdict/program_rules.h"

#include <fmt/format.h>

#include <utility>

#include "sim/base/text.h"
#include "sim/programs/verdict/rounds.h"

namespace seedbed::verdict {

namespace {

using enum Effect;

constexpr std::string_view kLastRequest = "last-request";

Found run_without_end(const Case& c) {
  return c.evidence.ending.is_complete() ? std::nullopt : because(kStoppedEarly);
}

Found unused_server(const Case& c) {
  return avoided_server(c).or_else([&] { return service_not_reached_again(c); });
}

/// These precede the other rules of their checks.
std::vector<Rule> rules_of_programs() {
  std::vector<Rule> rules = {
      {kNoCrash, "crash", kFail, crashed_server,
       "A process died of a signal that indicates a bug, or a server exited after the boot, and no "
       "disturbance explains that. `exits: allow` permits any exit, and `exits: forbid` none. A "
       "server may abort while its disk fails or is damaged."},
      {kContainment, "state outside the node", kUnknown, state_outside_node,
       "A server or a test command changed a file outside its node that `writable` does not list."},
      {kAssertions, "unreadable output", kUnknown, unreadable_assertions,
       "The output of an SDK is malformed or incomplete, or may still be in a buffer."},
      {kServerErrors, "unexplained error", kFail, unexplained_errors,
       fmt::format(
           "A transaction deadlocked, or a service gave an error or no response, and no "
           "disturbance "
           "explains it: no fault within the recovery time, and no wait of {} or more for a lost "
           "packet or a hold. Each connection that was open during a fault excuses one later "
           "error.",
           to_text(kShortestTimeout))},
      {kServerErrors, "nothing examined", kNotChecked, no_undisturbed_response,
       "No response was decoded, or a disturbance would explain an error in any of them."},
      {kRequests, "unserved request", kUnknown, unserved_request,
       "A route was never served, a fault on a request met none, or a listed hold never occurred."},
      rule_of_possible_exemption<kLastRequest>(),
  };
  for (const std::string_view check : {kServing, kRunning, kHealthy, kCommands, kRecoveryOfCommands,
                                       kActions, kUpgrades, kMemberChanges}) {
    rules.push_back({check, "incomplete run", kNotChecked, run_without_end,
                     "The run stopped early, or ended as soon as its measures were taken."});
  }
  return rules;
}

std::vector<Rule> rules_of_applications() {
  return {
      {kRunning, "exited service", kFail, exited_service,
       "A real server has exited without a restart or after the last fault, or keeps exiting. A "
       "fault has neither removed it nor damaged its data."},
      {kRunning, "not restarted", kUnknown, service_not_restarted,
       "The run ended before a server was started again."},
      {kRunning, "all lost", kNotChecked, all_services_lost,
       "Each server was removed, or refuses to work with damaged data."},
      {kHealthy, "unhealthy service", kFail, unhealthy_service,
       "A service fails its health check after the recovery time, and no fault excuses it."},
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
       "`progress: off` turns this rule off, except in a swarm."},
      {kRecoveryOfCommands, "failed service", kNotChecked, service_known_to_fail,
       "`running` or `healthy` already reports a service."},
      rule_of_late_recovery(kRecoveryOfCommands),
      {kRecoveryOfCommands, "failing service", kUnknown, failing_service,
       fmt::format(
           "After the last fault, a service has left the requests of its last 2 connections "
           "unanswered, or of {0} if it has a health check. Or a server's last {0} requests of a "
           "route failed. If the drivers ended within the recovery time, a later health check or "
           "final command can excuse those. One failure after that time is enough if none has "
           "succeeded since the faults.",
           kFew)},
      {kRecoveryOfCommands, "avoided server", kUnknown, unused_server,
       "With `serving: all`, commands have not reached a server since the faults, or its last "
       "request failed and it has served none since then. The audit waits for such a server until "
       "40s after the faults."},
      rule_of_intermittent_errors(kRecoveryOfCommands),
      {kRecoveryOfCommands, "no promise", kNotChecked, no_recovery_promised,
       "The promise does not cover a persistent fault, or the servers that are lost."},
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

std::vector<Rule> rules_of_clusters() {
  constexpr const char* kNotRead =
      "The run stopped early, its clients follow a script, a fault persists, or it promises no "
      "recovery from its faults.";
  return {
      {kReplicas, "not read", kNotChecked, replicas_not_read, kNotRead},
      {kReplicas, "diverged", kFail, diverged_replicas,
       "Two members still return different data when the recovery time after the last request has "
       "passed."},
      {kReplicas, "unreadable member", kFail, unreadable_replica,
       "With `serving: all`, a member has answered no read by then, although another one has."},
      {kReplicas, "nothing compared", kNotChecked, single_replica,
       "Fewer than two members have answered a read."},
      {kViews, "not read", kNotChecked, views_not_read, kNotRead},
      {kViews, "diverged", kFail, diverged_views,
       "`with.view` still prints different lines on two members when the recovery time after the "
       "last request has passed, or fails on an undamaged one although it works on another."},
      {kViews, "no view", kUnknown, no_view, "It fails or prints nothing on every member."},
      {kMemberChanges, "stuck change", kFail, stuck_member_change,
       "The command that adds or removes a member has worked earlier in the run, or works without "
       "faults. But it still fails when its usual time and the recovery time have passed since the "
       "last fault, and no other member is lost."},
      {kMemberChanges, "incomplete change", kUnknown, incomplete_member_change,
       "That command never exited with code 0."},
  };
}

std::vector<Rule> rules_of_serving() {
  return {
      {kServing, "idle without a workload", kUnknown, idle_without_workload,
       "There is no workload, and the servers have done nothing that shows that they work."},
      {kServing, "no workload", kNotChecked, no_workload, "There is no workload."},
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

constexpr const char* kUnfinished =
    "Its command was not started, or was killed before it finished.";

ObservedCheck check_of_deliveries(std::string_view name, bool must_be_single) {
  ObservedCheck check = {name, "One of these holds for some round.", "One of these holds.",
                         kUnfinished};
  for (const auto& rule : kDeliveryRules) {
    if (must_be_single || !rule.needs_single)
      (rule.fails ? check.fails : check.is_unknown).append(" ").append(rule.text);
  }
  check.fails +=
      " With `workload.key_conflicts: forbid`, one idempotency key came with two bodies.";
  check.is_unknown += " That has happened without `workload.key_conflicts`.";
  if (must_be_single)
    check.is_unknown += " Different calls of one route count, but belong to no round.";
  return check;
}

std::vector<Rule> rules_of_tests() {
  return rules_of_observers({
      {kSdkAssertion, "A program has reported through an SDK that it does not hold.", "",
       "It was not reached, or was never true. A sweep requires one run that satisfies it."},
      {kTestCommand,
       "It exited with a code other than 0, or exceeded `workload.timeout`. A driver may exceed "
       "that if a disturbance explains it.",
       "It has never exited, although it exceeded `workload.timeout` or ran for half as long as "
       "the drivers. Or the command of `with.test` did not end within `duration`, more than half "
       "of which its threads were held.",
       kUnfinished},
      {"first-request",
       "Before any fault, no round was accepted and read back within `workload.within`.",
       "A round was redirected to a page of `login`, and neither `workload.logged_out` nor "
       "`verify` tells whether that is a success.",
       kUnfinished},
      {"request",
       "The client could not carry out a round. A round that the service refuses is no failure.",
       "", kUnfinished},
      {"last-request", "After the faults, no round was accepted within `workload.within`.", "",
       kUnfinished},
      {"read-back",
       "After `workload.within`, an assertion of `verify` does not hold for some round at some "
       "instance, or a text with its identifier is gone. Or the effect of a refusable request "
       "shows "
       "after its refusal, or an instance that may not be a standby does not serve. Outside JSON, "
       "a value needs 3 characters to be recognised, and the order of up to 20 values is compared.",
       "A request without assertions shows a round in other fields than at first, or `verify` "
       "answers alike before and after a round. Or a failure depends on `workload.refusable`, on "
       "`workload.standbys`, on `workload.logged_out`, on whether a list has pages, or on a "
       "request whose outcome is unknown.",
       kUnfinished},
      check_of_deliveries("exactly-once", true),
      check_of_deliveries("at-least-once", false),
      {kLeaks,
       "A resource grew by at least one for every four faults in each batch of a fault with "
       "`times` and `confirm`, and does not grow without faults. `times` is one batch and "
       "`confirm` is two. After each of these keys, the count stayed during 65s of load.",
       "",
       "No such fault was repeated to its end, or a suspected leak could not be confirmed. A "
       "series also ends if fewer than 10 requests come before a pause of 12s."},
      {kInterleavings,
       "Two interleaved routes of `workload.serializable` had an outcome that neither serial order "
       "has. It recurred in 3 further trials, which wait for 1.5s before they read back.",
       "The faults ended during the comparison, or the orders could not be compared.",
       "No two such routes were interleaved."},
      {kNoDeadlock,
       "Threads wait for each other's locks in a cycle, without a timeout, for 1s. Any thread may "
       "release a semaphore or a lock of Python, so that time is 30s unless the same code has been "
       "seen to release its own lock.",
       "", "No thread was switched at a lock."},
  });
}

}  // namespace

std::span<const Rule> program_rules() {
  static const std::vector<Rule> kRules = [] {
    std::vector<Rule> all;
    for (const auto part : {rules_of_programs, rules_of_serving, rules_of_applications,
                            rules_of_clusters, rules_of_tests}) {
      for (Rule& rule : part()) all.push_back(std::move(rule));
    }
    return all;
  }();
  return kRules;
}

}  // namespace seedbed::verdict
