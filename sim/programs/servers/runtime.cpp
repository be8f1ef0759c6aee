#include "sim/programs/servers/runtime.h"

#include <fmt/format.h>

#include "sim/base/text.h"
#include "sim/programs/program_runtime.h"
#include "sim/programs/servers/audit/phases.h"
#include "sim/programs/servers/checks/application_case.h"
#include "sim/programs/servers/checks/cluster_checks.h"
#include "sim/programs/servers/checks/command_targets.h"
#include "sim/programs/servers/checks/duties.h"
#include "sim/programs/servers/checks/everyday_checks.h"
#include "sim/programs/servers/checks/lost_history.h"
#include "sim/programs/servers/checks/minority_faults.h"
#include "sim/programs/servers/checks/own_tests.h"
#include "sim/programs/servers/checks/race_checks.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/checks/request_results.h"
#include "sim/programs/servers/checks/retry_storms.h"
#include "sim/programs/servers/checks/run_secrets.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/checks/server_disturbances.h"
#include "sim/programs/servers/checks/single_test.h"
#include "sim/programs/servers/checks/standbys.h"
#include "sim/programs/servers/checks/unreached.h"
#include "sim/programs/servers/checks/unstruck.h"
#include "sim/programs/servers/checks/waivers.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/keys/server_keys.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/search/server_search.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/figures/figures.h"
#include "sim/verdict/declared.h"
#include "sim/workload/client_groups.h"
#include "sim/workload/plan.h"

namespace seedbed::servers {

namespace {

constexpr const Workload* kServerWorkloads[] = {&kCommandsWorkload, &kHttpWorkload};

class ServerRuntime final : public programs::ProgramRuntime {
  const detail::RuntimeKeys* keys() const override { return &server_keys(); }
  const detail::RuntimeSearch* search() const override { return &server_search(); }

  // --- Faults, workloads and checks

  std::span<const FaultInfo* const> faults() const override { return kServerFaults; }
  std::span<const Workload* const> workloads() const override { return kServerWorkloads; }
  std::span<const ServerCheck> checks() const override { return kServerChecks; }

  // --- Phases

  Duration warmup(const Scenario& s) const override {
    return s.protocol->network_servers->warmup(s.parameters);
  }
  bool add_clients(World& world, const Scenario& s, const Deployment& deployment) const override {
    const auto adapter = [&] { return s.protocol->network_servers->adapter(deployment); };
    if (runs_commands(s.workload)) return world.add_node({adapter()}, warmup(s)), true;
    const auto plan = ClientPlan::make(*deployment.workload, s.world.seed, s.clients_stop(),
                                       s.final_reads_at(), true);
    const auto make = s.protocol->client ? s.protocol->client : s.workload->kind->client;
    const auto plans = detail::plans_of_clients(plan);
    for (std::uint32_t i = 0; i < deployment.clients; ++i)
      world.add_node({make(plans[i], i), adapter()}, warmup(s));
    return true;
  }
  void add_monitors(Run& run) const override { run.monitors().add<PhaseMonitor>(); }
  std::unique_ptr<detail::Phases> make_phases() const override {
    return std::make_unique<ServerAuditor>();
  }

  // --- Evidence

  void complete_disturbances(const Run& run, verdict::Disturbances& record) const override {
    add_server_disturbances(run, record);
  }
  std::string why_entry_is_incomplete(const Run& run, std::size_t entry) const override {
    return why_episode_is_incomplete(run, entry);
  }
  void keep_workload_operations(const Scenario& s, std::vector<Operation>& all) const override {
    if (!sends_rounds(s)) return;
    std::erase_if(all, [&](const Operation& op) {
      return op.function != kRunFunction || !s.workload->suite->find(op.asked)->is_round();
    });
  }
  void complete_promise(const Run& run, verdict::Promise& promise) const override {
    const Scenario& s = run.as_planned().scenario();
    if (s.workload->kind == &kCommandsWorkload)
      promise = {.longest_silence = promise.longest_silence};
    programs::ProgramRuntime::complete_promise(run, promise);
    if (sends_rounds(s) && s.workload->suite->patience) {
      // As for `last-request`, the time begins when the services are available after `duration`.
      const Time back = server_journal(run.world()).phases.back_at.value_or(run.world().now());
      const Duration wait = std::max(back, s.clients_stop()) - end_of_faults(run);
      const Duration rounded =
          100_ms * ((std::max(wait, 0_s) + 100_ms - 1_ns).count() / (100_ms).count());
      promise.recovery_time = rounded + *s.workload->suite->patience;
    }
    // A failover that loses a write looks like a conflict, so that is no excuse.
    promise.writes.forbids_losses |= promise.writes.may_lose.empty();
    promise.longest_interruption = s.promise.interruption;
    if (s.promise.serving) return;
    promise.has_read_only_replicas = !sends_rounds(s);  // Rounds call all instances by one name.
  }
  void complete_evidence(const Run& run, verdict::Evidence& evidence) const override {
    const ServerJournal journal = server_journal(run.world());
    evidence.conditions.ends_early = journal.ends_early || sends_rounds(run.scenario());
    evidence.faults.lost_a_node |= journal.cluster.survival.away.has_value();
    evidence.conditions.is_brief = journal.episodes.is_brief;
    evidence.conditions.resumed_at = journal.phases.resumed_at;
    evidence.faults.of_minority = minority_faults(run, journal, evidence.disturbances);
    if (journal.audits_episodes && evidence.still_loses_messages())
      evidence.extension.reliable_at = run.world().calm_since();
    if (!sends_rounds(run.scenario())) return;
    // The final commands begin with a round.
    evidence.has_unrecorded_success = journal.tests.has_passed_final_check;
    add_rounds(run, run.scenario().promise.serving == PromisedServers::kAny, evidence);
    count_declined_calls(run, evidence);
  }
  std::string doubt_about(const Run& run, std::string_view check) const override {
    return check == verdict::kHistory ? why_history_is_lost(run) : why_requests_miss(run, check);
  }
  void add_checks(const Run& run, const std::vector<Operation>& operations,
                  std::vector<CheckOutcome>& outcomes) const override {
    const ApplicationCase application(run);
    add_own_test_outcomes(run, application, outcomes);
    if (is_single_test(run.scenario())) add_single_test_outcome(run, outcomes);
    else add_server_outcomes(run, application, operations, outcomes);
    if (application.rule_of(verdict::kRequests) != nullptr)
      outcomes.push_back(application.outcome_of(verdict::kRequests));
    add_everyday_outcomes(run, outcomes);
    races::add_outcomes(run, outcomes);
    add_cluster_outcomes(run, application, outcomes);
    yield_names_to_assertions(run, outcomes);
    mask_messages(run, outcomes);
  }
  void add_notes(const Run& run, std::vector<verdict::Note>& notes) const override {
    add_everyday_notes(run, notes);
    races::add_notes(run, notes);
    note_new_refusals(run, notes);
    note_unreachable(run, notes);
    note_unused_commands(run.scenario(), notes);
    mask_notes(run, notes);
  }
  void add_results(const Run& run, Result& result) const override {
    programs::ProgramRuntime::add_results(run, result);
    result.servers = server_statuses(run);
    result.goals = goals_of(run);
    add_request_tallies(run, result);
    add_everyday_remarks(run, result);
    std::ranges::move(notes_on_unstruck(run), std::back_inserter(result.notes));
    if (std::string note = note_on_postponed_deadline(run); !note.empty())
      result.notes.push_back(std::move(note));
    for (const std::string& name : waived_duties(run.scenario()))
      result.notes.push_back(fmt::format("`with.waive` waives any duty named '{}'", name));
    const std::optional<Time> at = server_journal(run.world()).available_at;
    if (!run.scenario().application || !at || *at < clients_start(run.scenario()) + 100_ms) return;
    result.notes.push_back(fmt::format(
        "faults waited until {} for the services to start; raise `with.warmup`", to_text(*at)));
  }
  std::optional<detail::Secrets> secrets_in(const Run& run) const override {
    return secrets_of(run);
  }
  /// The epoch of a real server is only the time at which it has announced its role.
  std::uint64_t term_of(std::uint64_t) const override { return 0; }
  std::vector<Operation> requests_of(const Run& run, std::string_view route) const override {
    return requests_as_operations(run, route);
  }
  std::optional<std::int64_t> amplification(const Run& run) const override {
    const std::optional<CalleeOutage> outage = worst_outage(run);
    return outage ? std::optional(outage->amplification()) : std::nullopt;
  }
  void trace_requests(const Run& run, const SpanTrace::Sink& sink) const override {
    servers::trace_requests(run, sink);
  }
  void add_promises(const Run& run, std::vector<verdict::DeclaredPromise>& all) const override {
    add_server_promises(run, all);
    add_promise_of_majority(run, all);
  }
  std::vector<verdict::DeclaredDuty> duties(const Run& run, bool is_swarm) const override {
    return declared_duties(run, is_swarm);
  }
  std::uint32_t program_nodes(const Scenario& s) const override {
    return s.servers() + (s.workload ? s.workload->clients : 0);
  }
};

}  // namespace
}  // namespace seedbed::servers

const seedbed::detail::Runtime& seedbed::servers::runtime() {
  static const ServerRuntime kRuntime;
  return kRuntime;
}
