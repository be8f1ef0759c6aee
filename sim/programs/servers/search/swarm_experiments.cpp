#include "sim/programs/servers/search/swarm_experiments.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/hash.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/search/journal.h"
#include "sim/programs/servers/search/swarm_actions.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/protocol/declared_actions.h"
#include "sim/run/figures/figures.h"
#include "sim/scenario/migration/migration.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed::servers {

namespace {

bool has_other_faults(const Scenario& s) {
  return !detail::action_names(s.protocol->parameters, s.parameters).empty() ||
         std::ranges::any_of(s.swarm, [](const SwarmItem& item) { return !item.chaos.empty(); });
}

/// A round that fails now and then is a finding only if at least ten have succeeded at first.
Duration first_load(const Scenario& scenario) {
  return sends_rounds(scenario) ? std::clamp(scenario.workload->think * 15, 1_s, 15_s) : 1_s;
}

/// An entry's id names its random stream, so an experiment draws the same when it runs alone.
void add_entries(const Scenario& scenario, std::span<const std::string> experiments,
                 std::span<const std::string> without, SwarmExperiments& drawn) {
  std::vector<std::string>& entries = drawn.entries;
  std::map<std::uint64_t, int> uses;
  std::uint32_t episode = 0;
  for (const std::string& text : experiments) {
    std::vector<ExperimentStep> steps = ExperimentStep::parse(text);
    if (episode == 0 && steps[0].has(kAuditsKey))
      drawn.settings.emplace_back("with.brief_audits", "true");
    if (steps[0].has(kAuditsKey) && steps[0].text(kAuditsKey) != "brief")
      throw CannotRun(fmt::format("--experiment {}: `audits` can only be `brief`", text));
    steps[0] = steps[0].without(kLikeKey).without(kAuditsKey);
    const std::uint64_t key =
        hash_text(migration::stream_text(ExperimentStep::list_of(steps), scenario.protocol)) >> 32;
    const bool is_excluded = has_any_fault(scenario, steps, without);
    bool begins_episode = true;
    ++episode;
    for (ExperimentStep step : steps) {
      const bool is_first = std::exchange(begins_episode, step.is_audit());
      if (step.is_audit()) ++episode;
      if (step.is_audit() || is_excluded) continue;
      if (const YamlNode* const service = step.node().find(kSlowStartKey)) {
        if (!entries.empty() || step.node().children.size() > 1 || !scenario.application ||
            scenario.application->find(service->text) == nullptr) {
          throw CannotRun(
              fmt::format("--experiment {}: `slow_start` must name a service, have no "
                          "other key, and be the first step of the run",
                          text));
        }
        drawn.settings.emplace_back("with.slow_start", to_line(*service));
        drawn.duration += BootState::kTimeAfterSlowStart * 6;  // It limits the boot.
        step = ExperimentTable::end_of_load(2_s);
      }
      if (!is_first && step.text(kDuringKey) == kDuringOperation) step = step.without(kDuringKey);
      if (step.has(kDuringKey)) {
        if (!entries.empty() || step.text(kDuringKey) != "warmup") {
          throw CannotRun(fmt::format(
              "--experiment {}: `during` can only be `warmup`, in the first step of the run, or "
              "`operation`, in a step that follows one",
              text));
        }
        entries.push_back(to_line(step.without(kDuringKey).led_by("id", kFaultOfWarmup).node()));
        step = ExperimentTable::end_of_load(2_s);
      }
      // A fault needs some data to lose, and must not always meet the same moment of a client.
      const Duration lead = entries.empty() ? first_load(scenario) : 100_ms;
      if (is_first && !step.has("at")) step = step.at(Range<Duration>{lead, lead + 300_ms});
      step = step.led_by("episode", std::to_string(episode));
      step = step.led_by("id", fmt::format("swarm-{:08x}-{}", key, ++uses[key]));
      entries.push_back(to_line(step.node()));
    }
  }
}

}  // namespace

void require_faults(const Scenario& scenario) {
  const auto is_promised = [&](const Experiment& e) {
    return why_beyond_promise(scenario, e.steps).empty();
  };
  if (std::ranges::any_of(experiments_of(scenario, {}), is_promised) || has_other_faults(scenario))
    return;
  throw CannotRun(
      "the swarm has no fault to inject: `promise: { faults: deployments }` restarts only services "
      "that have several instances");
}

std::optional<SwarmExperiments> draw_experiments(const Scenario& scenario, const Pilot& pilot,
                                                 std::uint64_t seed,
                                                 std::span<const std::string> without,
                                                 std::vector<std::string> experiments) {
  if (experiments.empty()) {
    auto own = experiments_of_seed(scenario, pilot, seed);
    if (!own) return std::nullopt;
    experiments = std::move(*own);
  }
  SwarmExperiments drawn = {{},
                            std::max(scenario.duration, clients_start(scenario) - Time{} + 10_s),
                            {{"with.audits_episodes", "true"}}};
  add_entries(scenario, experiments, without, drawn);
  if (runs_commands(scenario.workload)) drawn.settings.emplace_back("with.forks_python", "true");
  return drawn;
}

std::vector<std::string> faults_without_effect(const Scenario& scenario, const Pilot& pilot) {
  std::vector<std::string> names;
  if (!pilot.has_datagrams) names = {"replay", "duplicate"};  // TCP discards what it has seen.
  if (scenario.nodes > 1) return names;
  // A cut affects a client only if it names that client.
  for (const FaultInfo* fault : {&faults::kIsolate, &faults::kPartition, &faults::kOneWay,
                                 &faults::kCut, &faults::kFlap, &faults::kSwizzle}) {
    names.emplace_back(fault->name);
  }
  return names;
}

}  // namespace seedbed::servers
