#include "sim/servers/runtime.h"

#include <fmt/format.h>

#include "sim/base/text.h"
#include "sim/explore/swarm_faults.h"
#include "sim/run/evidence.h"
#include "sim/run/figures.h"
#include "sim/scenario/keys/formula_text.h"
#include "sim/servers/checks/duties.h"
#include "sim/servers/checks/lost_history.h"
#include "sim/servers/checks/own_tests.h"
#include "sim/servers/checks/phases.h"
#include "sim/servers/checks/request_results.h"
#include "sim/servers/checks/server_checks.h"
#include "sim/servers/faults/server_faults.h"
#include "sim/servers/keys/application_rules.h"
#include "sim/servers/keys/service_keys.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/programs/program_runtime.h"
#include "sim/servers/search/server_story.h"
#include "sim/servers/search/swarm_actions.h"
#include "sim/servers/search/swarm_experiments.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/spec/http_workload.h"
#include "sim/workload/plan.h"

namespace seedbed::detail {

namespace {

constexpr const Workload* kServerWorkloads[] = {&kCommandsWorkload, &kHttpWorkload};

class ServerRuntime final : public ProgramRuntime {
  // --- Keys and faults

  std::span<const FaultInfo* const> faults() const override { return kServerFaults; }
  std::span<const Workload* const> workloads() const override { return kServerWorkloads; }
  std::span<const ServerCheck> checks() const override { return kServerChecks; }
  bool read_groups(const Cursor& root, Draft& draft) const override {
    read_services(root, draft);
    return true;
  }
  void describe_group(Shape& group) const override { group.fields = service_keys(); }
  void settle_workload(const Cursor& keys, WorkloadConfig& config) const override {
    if (config.kind->runs_commands) settle_commands(keys, config);
  }
  void settle(const Cursor& root, Draft& draft) const override {
    choose_defaults(root, draft.scenario);
    settle_application(root, draft);
  }
  void add_words(PropertyWords& words) const override { words.has_logs = words.has_points = true; }
  /// A name that resembles that of a known check is taken for a misspelling.
  bool may_name_test(const Workload* workload, std::string_view name,
                     const std::vector<std::string_view>& known) const override {
    return nearest(name, known).empty() || name.find_first_of(" .") != name.npos ||
           (workload != nullptr && workload->runs_commands);
  }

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
    for (std::uint32_t i = 0; i < deployment.clients; ++i)
      world.add_node({make(plan, i), adapter()}, warmup(s));
    return true;
  }
  bool advance_phases(Run& run) const override { return detail::advance_phases(run), true; }
  bool has_open_phase(const Run& run) const override { return detail::has_open_phase(run); }

  // --- Evidence

  /// A server may take its grace period after the end of a fault that stops it.
  Time end_of_faults(const Run& run) const override {
    return server_journal(run.world()).stops_ended_at;
  }
  bool has_stopped_since(const Run& run, NodeId node, Time since) const override {
    if (node.value > run.world().servers()) return false;
    const ServerRecord record = server_journal(run.world()).of(node);
    if (record.exits.empty() || record.exits.back().at < since) return false;
    return record.has_exited() || record.last_response < record.exits.back().at;
  }
  void complete_promise(const Run& run, verdict::Promise& promise) const override {
    if (runs_commands(run.scenario().workload))
      promise = {.longest_silence = promise.longest_silence};
    // A failover that loses a write looks like a conflict, so that is no excuse.
    promise.writes.forbids_losses |= promise.writes.may_lose.empty();
    if (run.scenario().promise.serving) return;
    promise.has_read_only_replicas = true;
    if (!server_journal(run.world()).needs_all_to_serve) promise.serving = PromisedServers::kAny;
  }
  void complete_evidence(const Run& run, verdict::Evidence& evidence) const override {
    evidence.conditions.ends_early = server_journal(run.world()).ends_early;
  }
  void add_checks(const Run& run, const std::vector<Operation>& operations,
                  std::vector<CheckOutcome>& outcomes) const override {
    add_own_test_outcomes(run, outcomes);
    add_server_outcomes(run, operations, outcomes);
    add_request_outcome(run, outcomes);
    doubt_lost_history(run, operations, outcomes);
  }
  void add_results(const Run& run, Result& result) const override {
    result.servers = server_statuses(run);
    result.goals = goals_of(run);
    add_request_tallies(run, result);
    const std::optional<Time> at = server_journal(run.world()).available_at;
    if (!run.scenario().application || !at || *at < clients_start(run.scenario()) + 100_ms) return;
    result.notes.push_back(fmt::format(
        "faults waited until {} for the services to start; raise `with.warmup`", to_text(*at)));
  }
  std::vector<Operation> requests_of(const Run& run, std::string_view route) const override {
    return requests_as_operations(run, route);
  }
  void trace_requests(const Run& run, const SpanTrace::Sink& sink) const override {
    detail::trace_requests(run, sink);
  }
  std::vector<verdict::DeclaredDuty> duties(const Run& run, bool is_swarm) const override {
    return declared_duties(run, is_swarm);
  }

  // --- Search

  /// A server's start script configures quorums and replicas for its number of nodes.
  Range<std::uint32_t> sizes(const Scenario& s) const override { return {s.nodes, s.nodes}; }
  bool knows_role(const Scenario& s, std::string_view role) const override {
    return s.protocol->network_servers->knows_role(s.parameters, role);
  }
  std::string_view swarm_values(const Scenario& s, std::string_view path,
                                std::string_view usual) const override {
    if (runs_commands(s.workload)) {
      // The final commands replace the recovery phase. Losses would also hit the `first_` command.
      if (list_contains("calm, network.loss, network.corrupt", path)) return "";
      if (path == "workload.clients") return " | | 2 | 3";
    }
    // With fewer clients than servers, some servers would get hardly any request.
    if (path == "workload.clients" && s.nodes > 1) return " | | | 3 | 10";
    // The run extends this phase until the servers have recovered.
    if (path == "calm" && s.workload && !s.workload->operations && s.promise.recovers) return "1s";
    return ProgramRuntime::swarm_values(s, path, usual);
  }
  Words draw_faults(const Scenario& s, const SwarmShape& shape, Words without,
                    const SwarmDraws& draws,
                    const std::function<Words(const Words&)>& usual) const override {
    const Words actions = draw_action_names(s, without, draws);
    // An application's own checks expect all of its services back, unless it promises more.
    if (is_application(s) && s.promise.survives.value_or(0) == 0)
      without.insert(without.end(), {"kill", "leave"});
    if (shape.pilot != nullptr)
      std::ranges::copy(faults_without_effect(s, *shape.pilot), std::back_inserter(without));
    Words entries = usual(without);
    for (const std::string& name : actions)
      entries.push_back(draw_action_entry(s, shape.duration, name, draws));
    return entries;
  }
  bool draw_experiments(const Scenario& s, const Pilot* pilot, std::uint64_t seed,
                        const Words& without, SwarmExperiments& out) const override {
    auto drawn = detail::draw_experiments(s, pilot != nullptr ? *pilot : Pilot{}, seed, without);
    if (drawn) out = std::move(*drawn);
    return drawn.has_value();
  }
  ExperimentTally tally_experiments(const Scenario& s, const Pilot* pilot,
                                    const Run& run) const override {
    return pilot != nullptr ? detail::tally_experiments(s, *pilot, run) : ExperimentTally{};
  }
  std::shared_ptr<const Scenario> pilot_scenario(const Scenario& s) const override {
    return detail::pilot_scenario(s);
  }
  std::string run_pilot(Run& run,
                        const std::function<void(std::string_view)>& on_stage) const override {
    return encode_pilot(detail::run_pilot(run, on_stage));
  }
  std::shared_ptr<const Pilot> read_pilot(const std::string& bytes) const override {
    return std::make_shared<const Pilot>(decode_pilot(bytes));
  }

  // --- Explanation

  bool explain(const std::shared_ptr<const Scenario>& s, const Violation& violation,
               const std::optional<std::vector<std::size_t>>& needed, Why& why) const override {
    why = story_of_servers(s, violation, needed);
    return true;
  }
  std::uint32_t program_nodes(const Scenario& s) const override {
    return s.servers() + (s.workload ? s.workload->clients : 0);
  }
  std::vector<Words> named_commands(const Scenario& s) const override {
    std::vector<Words> all;
    if (s.workload) all.push_back(s.workload->only_command.words());
    for (const ChaosEntry& entry : s.chaos) {
      for (const Fault& fault : entry.one_of) all.push_back(fault.command.words());
    }
    for (const ServiceSpec& service :
         s.application ? s.application->services : Application().services) {
      if (!service.container) {
        all.insert(all.end(), {service.command.words(), service.install.words(),
                               service.health_check.test.words()});
        continue;
      }
      // Its commands name files of the image. An image's name is no program of the host.
      const std::string image =
          service.container->image.substr(0, service.container->image.rfind('#'));
      Words& paths = all.emplace_back(Words{image + "/index.json", image});
      for (const external::Mount& mount : service.container->root.mounts) {
        if (mount.kind == external::Mount::Kind::kBind) paths.push_back(mount.source);
      }
    }
    return all;
  }
};

}  // namespace
}  // namespace seedbed::detail

const seedbed::detail::Runtime& seedbed::servers::runtime() {
  static const detail::ServerRuntime kRuntime;
  return kRuntime;
}
