#include "sim/programs/servers/checks/duties.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/servers/checks/application_case.h"
#include "sim/programs/servers/checks/cluster_checks.h"
#include "sim/programs/servers/checks/race_checks.h"
#include "sim/programs/servers/checks/retry_storms.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/checks/server_errors.h"
#include "sim/programs/servers/checks/waivers.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/protocol/declared_actions.h"
#include "sim/run/evaluation/promises.h"
#include "sim/run/figures/figures.h"
#include "sim/run/measures.h"

namespace seedbed::servers {

namespace {

using DeclaredDuties = std::vector<verdict::DeclaredDuty>;

/// Without a swarm, an action runs only if `chaos` names it.
void add_undrawn_actions(const Scenario& scenario, const TestRecord& tests,
                         DeclaredDuties& duties) {
  const auto omits_actions = [](const SwarmItem& item) {
    return std::ranges::count(item.without, kRunAction.name) > 0 ||
           std::ranges::count(item.without, "faults") > 0;
  };
  if (std::ranges::any_of(scenario.swarm, omits_actions)) return;
  for (const std::string& name :
       detail::action_names(scenario.protocol->parameters, scenario.parameters)) {
    if (!tests.actions.contains(name) && name != scenario.promise.repair)
      duties.push_back({"completed the action " + name, "the swarm did not choose it"});
  }
}

void add_each_command(const TestSuite& suite, const TestRecord& tests, DeclaredDuties& duties) {
  for (const TestTemplate& commands : suite.templates) {
    for (const TestCommand& command : commands) {
      const auto found = tests.commands.find(command.name);
      const CommandRecord record = found == tests.commands.end() ? CommandRecord{} : found->second;
      duties.push_back({"completed " + command.name, record.why_unfinished(), command.name});
    }
  }
}

/// A test that suspends the faults for most of the time has hardly met any.
verdict::DeclaredDuty duty_to_meet_faults(const Run& run, const TestRecord& tests) {
  const Duration phase = Time{} + run.scenario().duration - clients_start(run.scenario());
  const Duration beyond = std::max(tests.quiet_until - (Time{} + run.scenario().duration), 0_s);
  const bool is_quiet = (tests.quiet_time - beyond) * 4 > phase * 3;
  return {"tested under faults",
          is_quiet ? "$ANTITHESIS_STOP_FAULTS suspended them for most of the run" : ""};
}

/// Returns a duty that is met unless this rule decides the check.
verdict::DeclaredDuty duty_of_rule(const ApplicationCase& c, std::string_view check,
                                   verdict::Found (*find)(const verdict::Case&), std::string what) {
  const verdict::Rule* const rule = c.rule_of(check);
  if (rule == nullptr || rule->find != find) return {std::move(what)};
  const CheckOutcome outcome = c.outcome_of(check);
  if (const auto* skipped = std::get_if<NotChecked>(&outcome))
    return {std::move(what), skipped->reason};
  return {std::move(what), std::get<CheckResult>(outcome).note, std::string(check)};
}

/// Such a swarm is meant to vary only the settings.
bool excludes_all_faults(const SwarmItem& item) {
  return item.chance == Probability::percent(100) && std::ranges::count(item.without, "faults") > 0;
}

DeclaredDuties all_duties(const Run& run, bool is_swarm) {
  const Scenario& scenario = run.scenario();
  const ApplicationCase c(run);
  const verdict::ApplicationEvidence& application = application_of(c.evidence());
  const TestRecord tests = server_journal(run.world()).tests;
  DeclaredDuties duties = application.actions;
  duties.insert(duties.end(), application.upgrades.begin(), application.upgrades.end());
  duties.insert(duties.end(), application.requests.begin(), application.requests.end());
  if (is_swarm) add_undrawn_actions(scenario, tests, duties);
  if (is_swarm) std::ranges::copy(cluster_duties(run), std::back_inserter(duties));
  const bool has_struck = c.evidence().disturbances.any(&verdict::Disturbance::has_struck);
  if (is_swarm && std::ranges::none_of(scenario.swarm, excludes_all_faults))
    duties.push_back({"injected a fault", has_struck ? "" : "none had an effect"});
  // With `survives`, the scenario has said which losses excuse its services.
  if (std::ranges::any_of(application.services, &verdict::Service::has_health_check) &&
      !scenario.promise.survives) {
    duties.push_back(duty_of_rule(c, verdict::kHealthy, verdict::excused_service,
                                  "ended with healthy services"));
  }
  if (scenario.names(verdict::kLeaks)) {
    const bool is_met = server_journal(run.world()).leaks.has_examined;
    duties.push_back({"looked for leaks", is_met ? "" : "no fault was repeated to its end",
                      std::string(verdict::kLeaks)});
  }
  if (!runs_commands(scenario.workload)) return duties;

  // A list of invocations replaces the choice of the seed.
  const TestSuite& suite = *scenario.workload->suite;
  if (scenario.workload->listed.empty()) add_each_command(suite, tests, duties);
  if (scenario.has_faults()) duties.push_back(duty_to_meet_faults(run, tests));
  if (suite.must_recover && c.evidence().faults.first) {
    duties.push_back(duty_of_rule(c, verdict::kRecoveryOfCommands, verdict::nothing_audited,
                                  "shown a recovery"));
  }
  if (is_swarm || application.commands.must_reach_a_service) {
    verdict::DeclaredDuty& duty = duties.emplace_back(
        duty_of_rule(c, verdict::kCommands, verdict::no_service_reached, kDutyToReach));
    if (!tests.has_driver_reached_a_service)
      duty.why_unmet =
          "none accepted a connection, read a datagram or sent data while the drivers ran";
  }
  return duties;
}

}  // namespace

DeclaredDuties declared_duties(const Run& run, bool is_swarm) {
  if (run.stopped_early() || detail::has_all_measures(run)) return {};
  return unless_waived(run.scenario(), all_duties(run, is_swarm));
}

void add_server_promises(const Run& run, std::vector<verdict::DeclaredPromise>& all) {
  const Scenario& s = run.scenario();
  const ServerJournal journal = server_journal(run.world());
  const auto with = bind_parameters<Parameters>(s.parameters);
  const auto& exchanges = journal.shared_traffic->exchanges();
  // Test commands have a `recovery` of their own, and turn the engine's off.
  if (runs_commands(s.workload) && s.workload->suite->must_recover && !s.promise.recovers)
    detail::add_promises_to_recover(run, all);
  for (verdict::DeclaredPromise& promise : all)
    promise.is_due |= promise.key == "promise.survives" && journal.cluster.survival.has_tested;
  if (s.promise.changes_at_once > 1) {
    const auto overlap = [](const MemberChange& a, const MemberChange& b) {
      return a.has_succeeded && b.has_succeeded && b.began_at <= a.ended_at;
    };
    const std::vector<MemberChange>& changes = journal.cluster.changes;
    all.push_back({"promise.changes_at_once", verdict::kMemberChanges,
                   "give the cluster a second spare, or a command for `remove_member`",
                   std::ranges::adjacent_find(changes, overlap) != changes.end(), true});
  }
  if (races::promises_serial_orders(s)) {
    all.push_back({"workload.serializable", verdict::kInterleavings,
                   "add an `interleave` to `chaos` if `seedbed experiments` lists any"});
  }
  if (with.server_errors == Exits::kForbid && std::ranges::any_of(exchanges, could_show_error))
    all.push_back({"with.server_errors", verdict::kServerErrors,
                   "let some requests precede all faults and `network.loss`"});
  // Only a service that keeps calling another can leak or retry for each failed call. One that
  // makes a call once after each start does not, however often it restarts or repeats that call.
  std::map<std::pair<NodeId, std::string_view>, std::size_t> calls;
  const auto completes_series = [&](const traffic::Exchange& e) {
    return e.is_point && e.caller.value <= s.nodes && e.is_served() &&
           e.sent_at > std::max(journal.phases.faults_began_at, journal.of(e.caller).started_at) &&
           ++calls[{e.caller, e.route}] >= verdict::kEnough;
  };
  const bool has_calls = (s.application || runs_commands(s.workload)) &&
                         std::ranges::any_of(exchanges, completes_series);
  const auto add_of_calls = [&](const char* key, std::string_view check, bool is_tested) {
    if (has_calls || is_tested)
      all.push_back({key, check, "search for longer, with all faults", is_tested, true});
  };
  if (with.leaks == Exits::kForbid)
    add_of_calls("with.leaks", verdict::kLeaks, journal.leaks.has_examined);
  if (std::ranges::count(s.slo, Objective::Metric::kAmplification, &Objective::metric) > 0)
    add_of_calls("slo.amplification", verdict::kSlo, worst_outage(run).has_value());
  std::erase_if(all, [&](const auto& promise) { return with.waives("tested " + promise.key); });
}

}  // namespace seedbed::servers
