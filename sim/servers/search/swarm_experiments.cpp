#include "sim/servers/search/swarm_experiments.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "sim/base/hash.h"
#include "sim/chaos/fault_effects.h"
#include "sim/protocol/declared_actions.h"
#include "sim/run/figures/figures.h"
#include "sim/servers/checks/unstruck.h"
#include "sim/servers/search/experiments.h"
#include "sim/servers/search/swarm_actions.h"
#include "sim/servers/spec/application.h"

namespace seedbed::detail {

namespace {

using Ring = std::vector<const Experiment*>;

std::uint64_t key_of(const Experiment& row) {
  return hash_of(hash_text(row.trigger), hash_text(row.fault));
}

/// The ids of a row's entries begin with this.
std::string id_prefix_of(const Experiment& row) {
  return fmt::format("swarm-{:08x}-", key_of(row) >> 32);
}

bool has_fault_of(const Experiment& row, std::span<const std::string> names) {
  return std::ranges::count(names, row.resembles) > 0 ||
         std::ranges::any_of(row.steps, [&](const auto& step) {
           return std::ranges::count(names, step.fault) > 0;
         });
}

bool may_choose_file_system(const Scenario& scenario, std::span<const std::string> without) {
  const DiskConfig& disk = scenario.world.disk;
  const auto has_image = [](const ServiceSpec& service) {
    return static_cast<bool>(service.container);
  };
  return disk.file_system == FileSystem::kGeneric && !disk.strict_names &&
         std::ranges::count(without, "torn_write") == 0 &&
         !(scenario.application && std::ranges::any_of(scenario.application->services, has_image));
}

bool has_other_faults(const Scenario& s) {
  return !action_names(s.protocol->parameters, s.parameters).empty() ||
         std::ranges::any_of(s.swarm, [](const SwarmItem& item) { return !item.chaos.empty(); });
}

class Dealer {
 public:
  using Lane = Experiment::Lane;

  /// `turn` counts the seeds that take rows.
  Dealer(const std::vector<Experiment>& table, std::span<const std::string> without,
         std::uint64_t turn)
      : turn_(turn) {
    for (const Experiment& row : table) {
      if (!has_fault_of(row, without)) ring(row.lane).push_back(&row);
    }
    for (Ring& each : rings_)
      std::ranges::sort(each, {}, [](const Experiment* row) { return key_of(*row); });
  }

  /// A run has about as many episodes as fit into the window, because each boot has its cost.
  Ring deal(Duration window) {
    constexpr std::int64_t kFewest = 6, kMost = 30;
    constexpr Lane kShares[] = {Lane::kBasic, Lane::kPoint,   Lane::kRequest, Lane::kOutage,
                                Lane::kPoint, Lane::kRequest, Lane::kBasic,   Lane::kSidePoint,
                                Lane::kPoint, Lane::kRequest, Lane::kPoint};
    const std::int64_t count = std::clamp(window.count() / usual_length().count(), kFewest, kMost);
    std::vector<Lane> lanes;
    for (std::size_t i = 0; std::ssize(lanes) < count && i < kMost * std::size(kShares); ++i) {
      const Lane lane = kShares[i % std::size(kShares)];
      if (std::ranges::count(lanes, lane) < std::ssize(ring(lane))) lanes.push_back(lane);
    }
    // These cost little, because nothing has to start again.
    constexpr std::int64_t kFewestRequests = 5;
    while (std::ranges::count(lanes, Lane::kRequest) <
           std::min(kFewestRequests, std::ssize(ring(Lane::kRequest)) / 2))
      lanes.push_back(Lane::kRequest);
    Ring rows;
    take(rows, Lane::kFirstUse, turn_);
    for (auto lane = lanes.begin(); lane != lanes.end(); ++lane) {
      take(rows, *lane,
           turn_ * static_cast<std::uint64_t>(std::ranges::count(lanes, *lane)) +
               static_cast<std::uint64_t>(std::count(lanes.begin(), lane, *lane)));
    }
    // A lane of a single row would take most of the time if every seed had it.
    if (ring(Lane::kLong).size() > 1 || turn_ % 4 == 0) take(rows, Lane::kLong, turn_);
    // They come late, because a restart often resumes the work that such a fault has left stuck.
    std::stable_partition(rows.begin(), rows.end(),
                          [](const Experiment* r) { return r->lane != Lane::kRequest; });
    if (turn_ % 2 == 1) take(rows, Lane::kDamage, turn_ / 2);
    return rows;
  }

 private:
  Ring& ring(Lane lane) { return rings_.at(static_cast<std::size_t>(lane)); }
  void take(Ring& rows, Lane lane, std::uint64_t place) {
    if (!ring(lane).empty()) rows.push_back(ring(lane)[place % ring(lane).size()]);
  }
  Duration usual_length() {
    std::vector<Duration> lengths = {};
    for (const Lane lane : {Lane::kBasic, Lane::kOutage, Lane::kPoint}) {
      for (const Experiment* row : ring(lane)) lengths.push_back(row->length);
    }
    std::ranges::sort(lengths);
    return lengths.empty() ? 1_s : lengths[lengths.size() / 2];
  }

  std::uint64_t turn_;
  std::array<Ring, static_cast<std::size_t>(Lane::kDamage) + 1> rings_;
};

}  // namespace

void require_faults(const Scenario& scenario) {
  if (!experiments_of(scenario, {}).empty() || has_other_faults(scenario)) return;
  throw CannotRun(
      "the swarm has no fault to inject: `promise: { faults: deployments }` restarts only services "
      "that have several instances");
}

std::optional<SwarmExperiments> draw_experiments(const Scenario& scenario, const Pilot& pilot,
                                                 std::uint64_t seed,
                                                 std::span<const std::string> without) {
  constexpr std::uint64_t kFreeEvery = 4;
  // A random schedule would keep no promise.
  const bool may_be_free =
      scenario.promise.faults == PromisedFaults::kAll && scenario.promise.repair.empty();
  if (may_be_free && seed % kFreeEvery == 0) return std::nullopt;
  const std::vector<Experiment> table = experiments_of(scenario, pilot);
  const Duration warmup = clients_start(scenario) - Time{};
  SwarmExperiments drawn = {.duration = warmup};
  std::size_t episode = 0;
  for (const Experiment* row : Dealer(table, without, may_be_free ? seed - seed / kFreeEvery : seed)
                                   .deal(scenario.duration - warmup)) {
    ++episode;
    for (const Experiment::Step& step : row->steps) {
      drawn.entries.push_back(fmt::format("{{ id: {}{}, episode: {}, {} }}", id_prefix_of(*row),
                                          drawn.entries.size() + 1, episode, step.keys));
    }
    drawn.duration += row->length;
  }
  drawn.duration = std::max(scenario.duration, 1_s * (drawn.duration.count() / (1_s).count() + 1));
  // Actions age the servers' state, also in the background of other experiments.
  const SwarmDraws draws(seed);
  for (const std::string& name : draw_action_names(scenario, without, draws))
    drawn.entries.push_back(draw_action_entry(scenario, drawn.duration, name, draws));
  if (scenario.workload && scenario.workload->kind == &kKvWorkload &&
      scenario.workload->listed.empty())
    drawn.settings.emplace_back("workload.rereads", "true");
  if (may_choose_file_system(scenario, without) && draws.happens("file system", 33))
    drawn.settings.emplace_back("disk.file_system", draws.happens("xfs", 50) ? "xfs" : "ext4");
  return drawn;
}

ExperimentTally tally_experiments(const Scenario& scenario, const Pilot& pilot, const Run& run) {
  std::set<std::string> struck, missed;
  const ChaosPlan& plan = run.scenario().chaos;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const std::string& id = plan[i].id;
    if (plan[i].episode != 0)
      (has_struck(run, i) ? struck : missed).insert(id.substr(0, id.rfind('-') + 1));
  }
  std::vector<std::string> excluded;
  for (const SwarmItem& item : scenario.swarm) {
    if (item.chance == Probability::percent(100))
      excluded.insert(excluded.end(), item.without.begin(), item.without.end());
  }
  add_inherited_exclusions(excluded);
  ExperimentTally tally;
  if (std::ranges::count(excluded, "faults") > 0) return tally;
  for (const Experiment& row : experiments_of(scenario, pilot)) {
    const std::string id = id_prefix_of(row);
    if (!has_fault_of(row, excluded))
      tally[row.trigger][row.fault] = struck.contains(id) && !missed.contains(id);
  }
  return tally;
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

}  // namespace seedbed::detail
