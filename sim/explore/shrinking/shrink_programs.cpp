// Shrinking for real programs, where a run costs seconds and only about a hundred are affordable.
// The steps that make runs cheaper come first, and other seeds are tried last. `with:` never
// changes, nor does `settle` if final reads show the failure: a misconfigured program, or one that
// had no time to recover, could fail the same check for another reason.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "sim/base/text.h"
#include "sim/explore/delta_debugging.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/shrinking/bisection.h"
#include "sim/explore/shrinking/concrete.h"
#include "sim/explore/shrinking/shrink.h"
#include "sim/run/result.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed {

namespace {

/// A longer list is harder to read than the workload that generated it.
constexpr std::size_t kMostListedOperations = 50;
constexpr std::size_t kOtherSeedsByPass[] = {2, 6};

Duration nearest_multiple(Duration value, Duration unit) {
  return unit * ((value + unit / 2).count() / unit.count());
}

YamlNode with_faults(const YamlNode& root, std::vector<YamlNode> faults) {
  if (faults.empty()) return without(root, "chaos");
  YamlNode changed = root;
  changed.find("chaos")->children = std::move(faults);
  return changed;
}

class ProgramShrinker {
 public:
  ProgramShrinker(Reproduction start, Failing failing)
      : now_(std::move(start)), failing_(std::move(failing)) {
    now_.root = without(std::move(now_.root), "swarm");
    scenario_ = scenario_of(now_);
  }

  Reproduction run(std::size_t runs_with_other_seeds, bool can_list) {
    one_episode();
    while (fewer_choices()) continue;
    no_final_phase();
    shorter_run();
    lower_rate();
    fewer_clients();
    fewer_nodes();
    if (can_list) list_faults();
    fewer_faults();
    earlier_faults();
    // Any change shifts the timing of all later events, so a smaller scenario that passed may
    // still fail with another seed.
    const Failing unlimited = failing_;
    failing_ = at_most(runs_with_other_seeds, unlimited);
    for (const std::size_t seeds : kOtherSeedsByPass) {
      other_seeds_ = seeds;
      fewer_faults();
      earlier_faults();
      fewer_clients();
    }
    other_seeds_ = 0;
    failing_ = unlimited;
    closer_faults();
    shorter_run();
    fewer_random_faults();
    round_fault_times();
    if (can_list) list_operations();
    return std::move(now_);
  }

 private:
  /// Continues with the first candidate that fails, and returns its index. Invalid candidates and
  /// those that have passed before cost no run.
  std::optional<std::size_t> adopt(const std::vector<YamlNode>& candidates) {
    std::vector<std::pair<std::size_t, std::shared_ptr<Scenario>>> tries;
    for (std::size_t other = 0; other <= other_seeds_; ++other) {
      for (std::size_t i = 0; i < candidates.size(); ++i) {
        const Reproduction r{now_.file, candidates[i], other == 0 ? now_.seed : other, nullptr};
        const bool repeats = other != 0 && other == now_.seed;
        if (repeats || passed_.contains({to_line(r.root), r.seed})) continue;
        if (auto scenario = scenario_of(r)) tries.emplace_back(i, std::move(scenario));
      }
    }
    const auto found = failing_(tries.size(), [&](std::size_t i) -> shrinking::Candidate {
      const auto& [which, scenario] = tries[i];
      return {{now_.file, candidates[which], scenario->world.seed, nullptr}, scenario};
    });
    for (std::size_t i = 0; i < found.value_or(tries.size()); ++i) {
      passed_.emplace(to_line(candidates[tries[i].first]), tries[i].second->world.seed);
    }
    if (!found) return std::nullopt;
    scenario_ = tries[*found].second;
    now_.root = candidates[tries[*found].first];
    now_.seed = scenario_->world.seed;
    return tries[*found].first;
  }

  /// Tries the last two episodes before the violation, each alone.
  void one_episode() {
    constexpr std::size_t kMostCandidates = 2;
    const ChaosPlan& plan = scenario_->chaos;
    if (std::ranges::none_of(plan, &ChaosEntry::episode)) return;
    Run run(scenario_);
    run.to_end();
    const std::optional<Violation> violation = judge(run).first_violation;
    std::vector<std::uint32_t> episodes;  // The latest comes first.
    for (const FaultRecord& record : run.chaos().records()) {
      if (!violation || record.at > violation->at || record.entry >= plan.size()) continue;
      const std::uint32_t episode = plan[record.entry].episode;
      if (episode != 0 && std::ranges::count(episodes, episode) == 0)
        episodes.insert(episodes.begin(), episode);
    }
    episodes.resize(std::min(episodes.size(), kMostCandidates));
    std::vector<YamlNode> candidates;
    for (const std::uint32_t episode : episodes) {
      std::vector<YamlNode> faults;
      for (std::size_t i = 0; i < plan.size(); ++i) {
        if (plan[i].episode != episode) continue;
        faults.push_back(now_.root.find("chaos")->children[i]);
        // A later episode has found some data to lose.
        if (faults.size() == 1 && episode > 1) faults[0] = with(faults[0], "at", "1s");
      }
      candidates.push_back(with_faults(now_.root, std::move(faults)));
    }
    adopt(candidates);
  }

  /// Returns whether another round may remove more, since simpler items make others needless.
  bool fewer_choices() {
    constexpr std::size_t kFew = 2;
    bool has_more = false;
    for (const auto& choices : detail::runtime_search(*scenario_).choices_of(scenario_)) {
      using Words = std::vector<std::string>;
      const FirstFailing<Words> first = [&](std::size_t count, const auto& items) {
        std::vector<YamlNode> candidates(count, now_.root);
        for (std::size_t i = 0; i < count; ++i) {
          YamlNode& entry = candidates[i].find("chaos")->children.at(choices.entry);
          const std::string value = fmt::to_string(fmt::join(items(i), ", "));
          if (value.empty()) return std::optional<std::size_t>();
          entry = with(entry, choices.key, choices.items.empty() ? value : text_to_line(value));
        }
        return adopt(candidates);
      };
      if (first(choices.guesses.size(), [&](std::size_t i) { return Words{choices.guesses[i]}; }))
        continue;
      const auto fails = [&](const Words& items) {
        return first(1, [&](std::size_t) { return items; }).has_value();
      };
      if (!fails(choices.items)) continue;
      Words items = fewest(shrinking::narrowest<std::string>(choices.items, fails), first);
      for (std::size_t at = 0; at < items.size(); ++at) {
        if (!choices.simpler_items.contains(items[at])) continue;
        const Words& simpler = choices.simpler_items.at(items[at]);
        const auto replaced = [&](std::size_t i) {
          Words changed = items;
          return changed[at] = simpler[i], changed;
        };
        const std::size_t found = shrinking::least_failing(
            0, simpler.size(), [&](std::size_t i) { return fails(replaced(i)); });
        if (found < simpler.size()) items = replaced(found);
      }
      has_more |= items.size() > kFew && items.size() < choices.items.size();
    }
    return has_more;
  }

  /// Bisects the duration. Everything before the new end happens as it did, so the seed is kept.
  void shorter_run() {
    if (detail::runtime_search(*scenario_).is_one_test(*scenario_)) return;
    Duration too_short;
    for (;;) {
      const Duration unit = scenario_->duration > 2_s ? 1_s : 250_ms;
      const Duration length = nearest_multiple((too_short + scenario_->duration) / 2, unit);
      if (length <= too_short || length >= scenario_->duration) return;
      if (!adopt({cut_to(now_.root, *scenario_, length)})) too_short = length;
    }
  }

  /// What follows the faults is idle time if the violation precedes it.
  void no_final_phase() {
    constexpr Duration kLeastSettling = 1_s;
    if (scenario_->settle <= kLeastSettling || scenario_->breakdown) return;
    Run run(scenario_);
    run.to_end();
    const std::optional<Violation> violation = judge(run).first_violation;
    if (!violation || run.stopped_early() || violation->subjects.operations.empty()) return;
    const std::vector<Operation> operations = run.world().history().operations();
    for (const OperationId id : violation->subjects.operations) {
      if (operations.at(id).invoked_at >= scenario_->clients_stop()) return;
    }
    if (violation->at >= scenario_->clients_stop()) return;
    adopt({with(now_.root, "settle", to_text(kLeastSettling))});
  }

  void lower_rate() {
    if (!scenario_->workload || !scenario_->workload->rates.empty()) return;
    const std::uint64_t per_second = scenario_->workload->rate_millihertz.value_or(0) / 1000;
    for (std::uint64_t rate = per_second / 4; rate > 0; rate /= 4) {
      if (!adopt({with(now_.root, "workload", "rate", fmt::format("{}/s", rate))})) return;
    }
  }

  void fewer_clients() {
    if (!scenario_->workload) return;
    std::vector<YamlNode> candidates;
    const std::uint32_t now =
        std::max(scenario_->workload->clients, scenario_->workload->concurrency);
    for (std::uint32_t clients = 1; clients < now; clients *= 2) {
      candidates.push_back(with(now_.root, "workload", "clients", fmt::format("{}", clients)));
    }
    adopt(candidates);
  }

  void fewer_nodes() {
    if (scenario_->promise.survives > 0U) return;  // Fewer servers need not survive as many losses.
    const std::uint32_t least = detail::runtime_search(*scenario_).sizes(*scenario_).min;
    adopt(with_each_count(now_.root, "nodes", least, std::min(scenario_->nodes, 4U)));
  }

  /// Replaces the fault schedule with the faults that it produced.
  void list_faults() {
    if (scenario_->chaos.empty()) return;
    const std::vector<std::string> faults = write_down(scenario_).faults;
    if (faults.empty()) return;
    YamlNode root = with(now_.root, "chaos", fmt::format("[{}]", fmt::join(faults, ", ")));
    if (scenario_->calm > Duration{}) root = with(root, "calm", to_text(scenario_->calm));
    if (adopt({root})) first_fault_ = scenario_->chaos.front().at;
  }

  void fewer_faults() {
    const YamlNode* chaos = now_.root.find("chaos");
    if (chaos == nullptr) return;
    const FirstFailing<std::vector<YamlNode>> first = [&](std::size_t count, const auto& faults) {
      std::vector<YamlNode> candidates;
      candidates.reserve(count);
      for (std::size_t i = 0; i < count; ++i) {
        candidates.push_back(with_faults(now_.root, faults(i)));
      }
      // A failure that needs no fault at all rarely depends on the seed.
      const bool is_futile = other_seeds_ > 0 && candidates[0].find("chaos") == nullptr;
      return is_futile ? std::nullopt : adopt(candidates);
    };
    fewest(chaos->children, first);
  }

  bool has_listed_faults() const { return first_fault_ && !scenario_->chaos.empty(); }

  /// Moves the remaining faults to where the first one was, which the programs were ready for.
  void earlier_faults() {
    if (!has_listed_faults()) return;
    const Duration by =
        1_s * ((*scenario_->chaos.front().at - *first_fault_).count() / (1_s).count());
    if (by > Duration{}) adopt({moved_up(0, by)});
  }

  /// Cuts the time between two faults in which none is active, and moves the later ones up.
  void closer_faults() {
    constexpr Duration kLeastGap = 1_s;
    for (std::size_t next = 1; has_listed_faults() && next < scenario_->chaos.size(); ++next) {
      Time idle_from;
      for (const ChaosEntry& entry : std::span(scenario_->chaos).first(next)) {
        const auto& lasts = entry.one_of[0].lasts;
        idle_from = std::max(idle_from, *entry.at + (lasts ? lasts->max : Duration{}));
      }
      const Duration spare = *scenario_->chaos[next].at - idle_from - kLeastGap;
      std::vector<YamlNode> candidates;
      for (const Duration by : {spare, spare / 2}) {
        if (by >= kLeastGap) candidates.push_back(moved_up(next, by));
      }
      adopt(candidates);
    }
  }

  /// Returns the scenario in which the faults from `first` on, and the end, come so much earlier.
  YamlNode moved_up(std::size_t first, Duration by) const {
    std::vector<YamlNode> faults = now_.root.find("chaos")->children;
    for (std::size_t i = first; i < faults.size(); ++i) {
      faults[i] = with(faults[i], "at", to_text(*scenario_->chaos[i].at - Time{} - by));
    }
    return with(with_faults(now_.root, faults), "duration", to_text(scenario_->duration - by));
  }

  /// Removes message loss, clock drift, torn writes and the like.
  void fewer_random_faults() {
    for (const std::string_view map : {"network", "clocks", "disk"}) {
      if (now_.root.find(map) == nullptr) continue;
      const std::vector<YamlNode> settings = now_.root.find(map)->children;
      for (const YamlNode& setting : settings) {
        if (setting.key == "latency" || setting.key == "sync" || setting.key == "start") continue;
        const YamlNode rest = without(*now_.root.find(map), setting.key);
        adopt({rest.children.empty() ? without(now_.root, map)
                                     : with(now_.root, map, to_line(rest))});
      }
    }
  }

  void round_fault_times() {
    if (!has_listed_faults()) return;
    std::vector<YamlNode> candidates;
    for (const Duration unit : {1_s, 100_ms, 1_ms}) {
      std::vector<YamlNode> faults = now_.root.find("chaos")->children;
      for (std::size_t i = 0; i < faults.size(); ++i) {
        const ChaosEntry& entry = scenario_->chaos[i];
        faults[i] = with(faults[i], "at", to_text(nearest_multiple(*entry.at - Time{}, unit)));
        const auto& lasts = entry.one_of[0].lasts;
        if (!lasts || lasts->min < unit) continue;
        faults[i] = with(faults[i], "for", to_text(nearest_multiple(lasts->min, unit)));
      }
      YamlNode rounded = with_faults(now_.root, std::move(faults));
      if (to_line(rounded) == to_line(now_.root)) break;
      candidates.push_back(std::move(rounded));
    }
    adopt(candidates);
  }

  void list_operations() {
    const std::optional<Reproduction> listed = write_down(now_, failing_);
    if (!listed || listed->lists->keeps_workload) return;
    Reproduction few = minimize_operations(*listed, failing_);
    // The audit extends a run only while it fails, so a repaired program would not get these.
    const std::shared_ptr<const Scenario> smaller = scenario_of(few);
    const auto is_late = [&](const ListedOperation& op) { return op.at > smaller->clients_stop(); };
    if (smaller && smaller->workload && smaller->workload->suite &&
        std::ranges::any_of(smaller->workload->listed, is_late))
      return;
    if (few.lists->operations.size() <= kMostListedOperations) now_ = std::move(few);
  }

  Reproduction now_;
  std::shared_ptr<const Scenario> scenario_;  // What `now_.root` means, with `now_.seed`.
  Failing failing_;
  std::size_t other_seeds_ = 0;  // Seeds 1 to this are tried after the current one.
  std::set<std::pair<std::string, std::uint64_t>> passed_;  // Trees and seeds.
  std::optional<Time> first_fault_;  // Set once each entry of `chaos:` is one fault at one time.
};

}  // namespace

Reproduction shrink_programs(Reproduction start, const Failing& failing, std::size_t runs,
                             bool can_list) {
  return ProgramShrinker(std::move(start), failing).run(runs / 2, can_list);
}

}  // namespace seedbed
