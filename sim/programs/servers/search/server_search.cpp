#include "sim/programs/servers/search/server_search.h"
#include "sim/programs/servers/checks/single_test.h"

#include "sim/base/list_text.h"
#include "sim/explore/swarm_faults.h"
#include "sim/programs/program_runtime.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/search/experiment_watch.h"
#include "sim/programs/servers/search/failure_details.h"
#include "sim/programs/servers/search/journal.h"
#include "sim/programs/servers/search/pilot.h"
#include "sim/programs/servers/search/simpler_steps.h"
#include "sim/programs/servers/search/steps.h"
#include "sim/programs/servers/search/swarm_actions.h"
#include "sim/programs/servers/search/swarm_clients.h"
#include "sim/programs/servers/search/swarm_experiments.h"
#include "sim/programs/servers/search/test_details.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/why/race_story.h"
#include "sim/programs/servers/why/server_story.h"

namespace seedbed::servers {

namespace {

void draw_sizes(const Scenario& s, const SwarmDraws& draws, SwarmExperiments& out) {
  const auto with = bind_parameters<Parameters>(s.parameters);
  // A light load would need minutes to reach the end of a real block.
  out.settings.emplace_back("with.append_block", std::to_string(std::min(with.append_block, 32U)));
  // A large snapshot in small segments takes time to arrive, and so can be interrupted.
  if (s.nodes > 1 && !is_application(s) && draws.happens("small segments", 50))
    out.settings.emplace_back("with.segment", std::to_string(std::min(with.segment, 1'448U)));
  // Two messages that are sent one after the other then take effect at different times.
  if (s.nodes > 1 && !is_application(s) && draws.happens("separate writes", 75))
    out.settings.emplace_back("with.merge_writes", "false");
  constexpr std::uint32_t kDivisors[] = {1, 1, 8, 64};
  Rng rng = draws.of("padding");
  if (with.padding > 0) {
    out.settings.emplace_back(
        "with.padding", std::to_string(with.padding / kDivisors[rng.below(std::size(kDivisors))]));
  }
}

/// The pause between two bursts is too short to count as a lack of progress.
void draw_bursts(const Scenario& s, const SwarmDraws& draws, SwarmExperiments& out) {
  if (!s.workload || runs_commands(s.workload) || !draws.happens("bursts", 25)) return;
  const WorkloadConfig& w = *s.workload;
  const bool is_closed_loop = !w.rate_millihertz && w.listed.empty() && w.groups.empty();
  if (!is_closed_loop || w.burst > 1 || w.think == Duration{}) return;
  const std::int64_t burst = std::min<std::int64_t>((500_ms).count() / w.think.count(), 16);
  if (burst > 1) out.settings.emplace_back("workload.burst", std::to_string(burst));
}

class SearchOfServers final : public programs::ProgramSearch {
  /// A server's start script configures quorums and replicas for its number of nodes.
  Range<std::uint32_t> sizes(const Scenario& s) const override { return {s.nodes, s.nodes}; }
  bool knows_role(const Scenario& s, std::string_view role) const override {
    return s.protocol->network_servers->knows_role(s.parameters, role);
  }
  std::string_view swarm_values(const Scenario& s, std::string_view path,
                                std::string_view usual) const override {
    // The final commands replace the recovery phase. Losses would also hit the `first_` command.
    if (runs_commands(s.workload) && list_contains("calm, network.loss, network.corrupt", path))
      return "";
    if (path == kClientsPath) return swarm_values_of_clients(s);
    // The run extends this phase until the servers have recovered.
    if (path == "calm" && s.workload && !s.workload->operations && s.promise.recovers)
      return "250ms";
    return programs::ProgramSearch::swarm_values(s, path, usual);
  }
  Words draw_faults(const Scenario& s, const SwarmShape& shape, Words without,
                    const SwarmDraws& draws,
                    const std::function<Words(const Words&)>& usual) const override {
    const Words actions = draw_action_names(s, without, draws);
    // An application's own checks expect all of its services back, unless it promises more.
    if (s.promise.survives ? *s.promise.survives == 0 : is_application(s))
      without.insert(without.end(), {"fail_permanently", "leave"});
    // A spare that merely boots is no member of such a cluster.
    if (bind_parameters<Parameters>(s.parameters).changes_members()) without.emplace_back("join");
    if (shape.pilot != nullptr)
      std::ranges::copy(faults_without_effect(s, *shape.pilot), std::back_inserter(without));
    Words entries = usual(without);
    for (const std::string& name : actions)
      entries.push_back(draw_action_entry(s, shape.duration, name, draws));
    return entries;
  }
  bool draw_experiments(const Scenario& s, const Pilot* pilot, std::uint64_t seed,
                        const Words& without, const Words& experiments,
                        SwarmExperiments& out) const override {
    auto drawn = servers::draw_experiments(s, pilot != nullptr ? *pilot : Pilot{}, seed, without,
                                           experiments);
    if (drawn) out = std::move(*drawn);
    draw_sizes(s, SwarmDraws(seed), out);
    draw_bursts(s, SwarmDraws(seed), out);
    out.settings_for_drawn_disk = {{"with.instant_recovery_syncs", "true"}};
    return drawn.has_value();
  }
  std::uint64_t seed_of_settings(const Words& experiments, std::uint64_t seed) const override {
    return borrowed_seed(experiments).value_or(seed);
  }
  std::unique_ptr<detail::ExperimentJournal> make_journal(const Scenario& s, const Pilot* pilot,
                                                          Shard shard) const override {
    return servers::make_journal(s, pilot != nullptr ? *pilot : Pilot{}, shard);
  }
  std::unique_ptr<detail::ExperimentWatch> watch(Run& run,
                                                 const Words& experiments) const override {
    return watch_experiments(run, experiments);
  }
  std::shared_ptr<const Scenario> pilot_scenario(const Scenario& s) const override {
    require_faults(s);
    return servers::pilot_scenario(s);
  }
  std::string run_pilot(Run& run,
                        const std::function<void(std::string_view)>& on_stage) const override {
    return encode_pilot(servers::run_pilot(run, on_stage));
  }
  std::shared_ptr<const Pilot> read_pilot(const std::string& bytes) const override {
    return std::make_shared<const Pilot>(decode_pilot(bytes));
  }
  std::vector<Choices> choices_of(const std::shared_ptr<const Scenario>& s) const override {
    return choices_of_races(s);
  }
  void add_details(const Run& run, const Result& result, RunDetails& details) const override {
    if (is_single_test(run.scenario())) add_test_details(run, details);
    else if (result.verdict == Verdict::kFail) add_failure_details(run, result, details);
  }
  void simplify(const std::string& experiment,
                const std::function<bool(const std::string&)>& still_fails) const override {
    simplify_experiment(experiment, still_fails);
  }
  bool is_one_test(const Scenario& s) const override { return is_single_test(s); }
  bool explain(const std::shared_ptr<const Scenario>& s, const Violation& violation,
               const std::optional<std::vector<std::size_t>>& needed, Why& why) const override {
    why = story_of_servers(s, violation, needed);
    return true;
  }
};

}  // namespace

const detail::RuntimeSearch& server_search() {
  static const SearchOfServers kSearch;
  return kSearch;
}

}  // namespace seedbed::servers
