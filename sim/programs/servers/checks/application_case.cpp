#include "sim/programs/servers/checks/application_case.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/checks/cluster_checks.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/checks/request_results.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/checks/unstruck.h"
#include "sim/programs/servers/checks/waivers.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::servers {

namespace {

/// Whether the server is up only because it was just started again: its two previous starts ended
/// in exits without serving, and it has not yet outlived them.
bool keeps_exiting(const ServerRecord& record, const verdict::Evidence& evidence) {
  if (record.exits.size() < 2) return false;
  const ServerExit& last = record.exits.back();
  const ServerExit& earlier = record.exits[record.exits.size() - 2];
  if (earlier.start + 2 != record.starts || last.started_at < evidence.faults.end) return false;
  if (record.last_served && *record.last_served >= earlier.started_at) return false;
  const Duration lifetime = std::max(last.at - last.started_at, earlier.at - earlier.started_at);
  return evidence.now - record.started_at <= lifetime * 2;
}

/// A sync that began during a fault may fail after its end.
bool has_bad_disk(const verdict::Disturbances& record, NodeId node, Time at) {
  constexpr Duration kLastSync = 1_s;
  return record.has_damaged_data(node, at) || record.any([&](const verdict::Disturbance& fault) {
    return (fault.kind == &faults::kDiskError || fault.kind == &faults::kDiskFull) &&
           fault.hits(node) && fault.from <= at && (fault.is_open || at <= fault.until + kLastSync);
  });
}

/// An episode waits for the servers before its audit, which would otherwise not see their delay.
std::string why_healthy_too_late(const Run& run, const ServerRecord& record, Time faults_end) {
  const std::optional<Duration> promised = run.scenario().promise.recovery_time;
  if (!promised || record.starts <= 1) return "";
  const Time from = std::max({faults_end, end_of_injected_faults(run), record.started_at});
  if (record.unready_at <= from + *promised + record.start_period) return "";
  return fmt::format("had {} from {} to recover, but still failed its health check at {}",
                     to_text(*promised), to_text(from), to_text(record.unready_at));
}

/// A server's boot may outlast the warm-up, until it first listens or serves.
Time end_of_boot(const ServerJournal& journal, NodeId node) {
  const ServerRecord& record = journal.of(node);
  Time first = record.first_served.value_or(Time::never());
  for (const auto& [port, at] : record.first_listen) first = std::min(first, at);
  return std::max(journal.phases.faults_began_at, first == Time::never() ? Time{} : first);
}

/// Services may restart until their dependencies are up, and a fault may make one give up.
const ServerExit* forbidden_exit_of(const Run& run, const ServerJournal& journal,
                                    const verdict::Service& service, verdict::Disturbances record) {
  using enum Exits;
  const Scenario& s = run.scenario();
  const std::vector<ServerExit>& exits = journal.of(service.node).exits;
  const Exits policy = bind_parameters<Parameters>(s.parameters).exits;
  if (exits.empty() || policy == kAllow) return nullptr;
  if (policy == kForbid) return &exits.front();
  // `running` reports a server that stays down, and an expected violation may include an exit.
  const bool expects_other = !s.expects_pass() && !s.expects_violation_of(verdict::kNoCrash);
  if (service.exit || expects_other || journal.phases.phase < Phase::kFaults) return nullptr;
  for (verdict::Disturbance& fault : record.faults) {
    if (fault.reach == verdict::Disturbance::Reach::kOwnNodes && fault.hits(service.node))
      fault.reach = verdict::Disturbance::Reach::kService;
  }
  const Duration recovery = recovery_time(run).value_or(Duration{});
  const Time booted_at = end_of_boot(journal, service.node);
  const auto found = std::ranges::find_if(exits, [&](const ServerExit& exit) {
    return exit.at > booted_at &&
           !record.explain({exit.at, exit.at, false, service.node}, recovery);
  });
  return found == exits.end() ? nullptr : &*found;
}

/// A program that gives up says why in its last line, or else before its backtrace or its shutdown.
std::string cause_of(const ServerExit& end) {
  if (end.log.empty()) return "";
  std::set<std::string> lines = end.problems;
  const auto problem = std::ranges::find_last_if(end.log, nodes::reports_problem);
  if (!problem.empty()) lines.insert(nodes::shape_of_line(problem.front()));
  lines.insert(nodes::shape_of_line(end.log.back()));
  return fmt::format("\n{}\n{}", end.how, fmt::join(lines, "\n"));
}

verdict::Service service_of(const Run& run, const ServerJournal& journal,
                            const ServerStatus& server, const verdict::Evidence& evidence) {
  const ServerRecord& record = journal.of(server.node);
  const std::string gaps = gaps_remark(journal.observations.gaps_of(server.node));
  const auto& application = run.scenario().application;
  const ServiceSpec* const spec = application ? application->of(server.node) : nullptr;
  verdict::Service service{.node = server.node,
                           .is_running = server.is_running,
                           .has_completed = server.has_completed,
                           .is_removed = server.is_removed,
                           .is_damaged = evidence.disturbances.has_damaged_data(server.node),
                           .has_peers = record.has_called_peers,
                           .has_health_check = spec != nullptr && bool(spec->health_check.test),
                           .last_reached = std::max(record.last_response, record.last_accept)};
  for (const auto& [connection, at] : record.unanswered) service.unanswered.push_back(at);
  const auto death_of = [&](const ServerExit& end) -> verdict::Service::Death {
    return {end.at, end.how, gaps + quoted_log(end.log), end.is_abort,
            has_bad_disk(evidence.disturbances, server.node, end.at)};
  };
  for (const ServerExit& end : record.fatal_signals) {
    service.fatal_signals.push_back(death_of(end));
    if (end.is_abort) service.fatal_signals.back().cause = cause_of(end);
  }
  if (record.has_exited() || keeps_exiting(record, evidence)) {
    const ServerExit& last = record.exits.back();
    service.exit = {
        last.at, record.has_given_up,
        fmt::format("{}: it {} ({} of its {} starts ended in an exit){}{}",
                    record.has_exited() ? "is not running at the end" : "keeps exiting", last.how,
                    record.exits.size(), record.starts, gaps, quoted_log(last.log)),
        cause_of(last)};
  }
  if (const ServerExit* exit = forbidden_exit_of(run, journal, service, evidence.disturbances)) {
    service.forbidden_exit = death_of(*exit);
    service.forbidden_exit->cause = cause_of(*exit);
  }
  if (service.has_health_check && !record.pending_health_check.empty()) {
    const std::string state =
        record.is_ready
            ? "no longer passes its health check"
            : "has not passed its health check since its start at " + to_text(record.started_at);
    service.unhealthy = fmt::format("{}{}\n{}", state, gaps, record.pending_health_check);
  } else if (service.has_health_check && journal.episodes.number > 0) {
    service.unhealthy = why_healthy_too_late(run, record, evidence.disturbances.end(server.node));
  }
  return service;
}

verdict::TestCommands test_commands_of(const Run& run, const ServerJournal& journal,
                                       const verdict::Disturbances& record) {
  const TestRecord& tests = journal.tests;
  verdict::TestCommands commands{.has_finished_a_driver = tests.has_finished_a_driver,
                                 .are_over = journal.phases.phase == Phase::kDone,
                                 .has_passed_final_check = tests.has_passed_final_check,
                                 .must_reach_a_service = must_be_served(run.scenario()) &&
                                                         !is_waived(run.scenario(), kDutyToReach),
                                 .missing_final_check = tests.missing_final_check,
                                 .last_end = tests.last_command_end};
  const auto first =
      std::ranges::find_if(record.faults, [](const auto& f) { return !f.nodes.empty(); });
  if (first != record.faults.end() && first->is_written) commands.first_planned_fault = first->from;
  return commands;
}

std::string why_assertions_are_in_doubt(const Run& run, const TestRecord& tests) {
  if (!tests.malformed.empty()) return tests.malformed;
  if (!tests.unwritten.empty()) {
    return fmt::format(
        "on {}, a program has opened the file but written nothing, so its assertions may be in a "
        "buffer; flush each line, and begin with one",
        run.world().names()(tests.unwritten.begin()->first));
  }
  if (tests.incomplete.empty()) return "";
  const auto& [node, text] = *tests.incomplete.begin();
  return fmt::format("on {}, the object has no end: {}", run.world().names()(node), text);
}

}  // namespace

std::string note_on_postponed_deadline(const Run& run) {
  const Scenario& s = run.scenario();
  const verdict::Disturbances record = detail::disturbances_of(run);
  if (!s.promise.recovery_time || !record.first() || run.stopped_early()) return "";
  const bool is_postponed = record.is_lossy && record.is_network_a_fault;
  const Time calm =
      std::min(std::max(end_of_injected_faults(run), is_postponed ? record.last_mishap() : Time{}),
               Time{} + s.duration);
  if (record.end() + 500_ms > calm) return "";
  return fmt::format(
      "`promise.recovery` counts only from {} for any request that a lost packet or a peak of load "
      "may have delayed; to count from the end of a fault, run it with --experiment",
      to_text(calm));
}

ApplicationCase::ApplicationCase(const Run& run) : run_(run), evidence_(evidence_of(run, {})) {
  const Scenario& scenario = run.scenario();
  const ServerJournal journal = server_journal(run.world());
  promise_.recovery_time = recovery_time(run).value_or(Duration{});
  promise_.is_recovery_time_own = scenario.promise.recovery_time.has_value();
  promise_.derives_recovery_time = false;
  promise_.has_transport = true;
  promise_.serving = scenario.promise.serving.value_or(PromisedServers::kAsBefore);
  if (runs_commands(scenario.workload)) {
    promise_.timeout = scenario.workload->suite->timeout;
    evidence_.requests = requests_for_recovery(run, promise_.serving == PromisedServers::kAny);
    routes_ = merged_rare_routes(run);
    for (Operation& op : evidence_.requests) {
      const auto merged = routes_.find({service_at(run, op.server), std::string(op.function)});
      if (merged != routes_.end()) op.function = merged->second;
    }
  }
  evidence_.extension = {};
  evidence_.ending = ending_of(run);
  evidence_.faults.end = evidence_.disturbances.end();
  // The drivers go on after the losses have ended, and the services must then recover.
  const std::optional<Time> calm = run.world().calm_since();
  if (calm && evidence_.still_loses_messages() && evidence_.faults.first &&
      can_repeat_workload(scenario)) {
    evidence_.extension.reliable_at = calm;
    evidence_.faults.end =
        std::max(evidence_.faults.end, std::min(evidence_.disturbances.last_mishap(), *calm));
  }
  evidence_.faults.added_by_loss = evidence_.disturbances.has_background_loss()
                                       ? evidence_.faults.end - evidence_.disturbances.end()
                                       : Duration{};

  verdict::ApplicationEvidence& application = application_of(evidence_);
  std::uint32_t harmed = 0;
  for (const ServerStatus& server : server_statuses(run)) {
    application.services.push_back(service_of(run, journal, server, evidence_));
    harmed += server.is_removed || application.services.back().is_damaged;
  }
  application.survives_its_losses = harmed <= scenario.promise.survives.value_or(0);
  application.commands = test_commands_of(run, journal, evidence_.disturbances);
  application.actions = unless_waived(scenario, action_duties(scenario, journal.tests));
  application.upgrades = unless_waived(scenario, upgrade_duties(run, journal));
  add_cluster_evidence(run, journal, application);
  if (!run.stopped_early()) application.requests = request_duties(run);
  application.unreadable_assertions = why_assertions_are_in_doubt(run, journal.tests);
}

CheckOutcome ApplicationCase::outcome_of(std::string_view check) const {
  // The run itself reports a service that does not start.
  const auto found = std::ranges::find(run_.violations(), check, &Violation::check);
  if (found != run_.violations().end() &&
      !server_journal(run_.world()).tests.assertions.contains(found->check))
    return CheckResult{std::string(check), "run", Verdict::kFail, "", {*found}};
  return outcome_of_rules(check, {promise_, evidence_});
}

const verdict::Rule* ApplicationCase::rule_of(std::string_view check) const {
  return verdict::decide(check, {promise_, evidence_}).rule;
}

}  // namespace seedbed::servers
