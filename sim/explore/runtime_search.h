// What swarms, shrinkers and `why` ask a runtime (sim/run/runtime.h). This class answers for
// models.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/explore/experiment_journal.h"
#include "sim/explore/swarm_faults.h"
#include "sim/explore/sweep_plan.h"
#include "sim/run/runtime.h"

namespace seedbed {

class SwarmDraws;
struct RunDetails;
struct SwarmExperiments;
struct SwarmShape;
struct Why;

namespace detail {
struct Pilot;
}

namespace detail {

class RuntimeSearch {
 public:
  using Words = std::vector<std::string>;
  virtual ~RuntimeSearch() = default;

  // --- Search

  /// The numbers of nodes that a swarm or a shrinker may try.
  virtual Range<std::uint32_t> sizes(const Scenario&) const { return {1, ~0U}; }
  virtual bool knows_role(const Scenario&, std::string_view /*role*/) const { return true; }
  /// Returns the values that a swarm tries at this path, as `Parameter::swarm` lists them.
  virtual std::string_view swarm_values(const Scenario&, std::string_view /*path*/,
                                        std::string_view usual) const {
    return usual;
  }
  using Values = std::vector<std::pair<std::string_view, std::string>>;
  /// Returns keys of the workload with such values, or nothing to draw all that a model has.
  virtual std::optional<Values> workload_values(const WorkloadConfig&, const SwarmDraws&) const {
    return std::nullopt;
  }
  /// Turns a uniform number below 100 into a profile. In a model, the adversary places a few faults
  /// better than a random schedule does.
  virtual SwarmProfile profile(std::uint64_t drawn) const {
    return drawn < 4 ? SwarmProfile::kQuiet : SwarmProfile::kStorm;
  }
  /// How many of a hundred seeds are left to the adversary. With none, there are no tiny worlds.
  virtual std::uint32_t percent_of_episodes(const Scenario& scenario) const;
  /// Returns the least time between two outages in this window, if `wanted` is enough for a model.
  virtual Duration outage_gap(Duration wanted, Duration /*window*/) const { return wanted; }
  /// Whether servers may be lost for good. A model itself excludes the losses that would break it.
  virtual bool may_lose_servers(const Scenario&) const { return true; }
  /// Returns entries of `chaos`. `usual` draws the engine's, without the faults that it is given.
  virtual Words draw_faults(const Scenario&, const SwarmShape&, Words without, const SwarmDraws&,
                            const std::function<Words(const Words&)>& usual) const {
    without.emplace_back(faults::kTerminate.name);  // Without connections, it is a mild crash.
    return usual(without);
  }
  /// Fills in this seed's part of a systematic search, or returns false to draw a random schedule.
  /// The settings apply in both cases.
  virtual bool draw_experiments(const Scenario&, const detail::Pilot*, std::uint64_t /*seed*/,
                                const Words& /*without*/, const Words& /*experiments*/,
                                SwarmExperiments&) const {
    return false;
  }
  /// Experiments may ask for the settings that the swarm gives to another seed.
  virtual std::uint64_t seed_of_settings(const Words& /*experiments*/, std::uint64_t seed) const {
    return seed;
  }
  /// Returns null if there is no systematic search.
  virtual std::unique_ptr<ExperimentJournal> make_journal(const Scenario&, const detail::Pilot*,
                                                          Shard) const {
    return nullptr;
  }
  virtual std::unique_ptr<ExperimentWatch> watch(Run&, const Words& /*experiments*/) const {
    return nullptr;
  }
  /// Returns the scenario of a run that measures the system before a swarm, or null. Its result is
  /// bytes, because it comes from another process.
  virtual std::shared_ptr<const Scenario> pilot_scenario(const Scenario&) const { return nullptr; }
  virtual std::string run_pilot(Run&, const std::function<void(std::string_view)>&) const {
    return "";
  }
  virtual std::shared_ptr<const detail::Pilot> read_pilot(const std::string&) const {
    return nullptr;
  }

  // --- Explanation

  /// Offers `still_fails` simpler forms of a failing experiment, each simpler than those it took.
  virtual void simplify(const std::string& /*experiment*/,
                        const std::function<bool(const std::string&)>& /*still_fails*/) const {}
  /// Adds what tells apart the failures with one fingerprint.
  virtual void add_details(const Run&, const Result&, RunDetails&) const {}

  /// What an entry of `chaos` has chosen while it ran, and one of its keys can restrict.
  struct Choices {
    std::size_t entry = 0;
    std::string key;
    Words guesses;     // Small values of the key, which a shrinker tries first.
    Words items = {};  // With commas between them, they are the value that repeats the run.
    std::map<std::string, Words> simpler_items = {};  // What may replace each, the simplest first.
  };
  virtual std::vector<Choices> choices_of(const std::shared_ptr<const Scenario>&) const {
    return {};
  }

  /// Decides whether a shrinker's candidate is written as a document, and run from that. Most
  /// candidates pass, and `fails` finds that out without the document.
  virtual bool is_worth_writing(const std::function<bool()>& fails) const { return fails(); }
  /// With how many other seeds a shrunk scenario must pass once its bug is fixed.
  virtual std::uint64_t seeds_for_fixes() const { return 10; }
  /// How short a shrinker may make `settle` if the final reads come in it. Early ones may miss a
  /// write, even in the fixed system.
  virtual Duration shortest_settle(const Scenario& original) const { return original.settle; }
  /// Whether the run is one test, with one outcome. `duration` is then a deadline, which a shorter
  /// run would miss for another reason.
  virtual bool is_one_test(const Scenario&) const { return false; }

  /// Explains a violation, or returns false to leave that to the engine. `needed` are indexes of
  /// the fault records without which it does not occur.
  virtual bool explain(const std::shared_ptr<const Scenario>&, const Violation&,
                       const std::optional<std::vector<std::size_t>>& /*needed*/, Why&) const {
    return false;
  }
};

inline const RuntimeSearch& runtime_search(const Protocol& protocol) {
  static const RuntimeSearch kOfModels;
  const RuntimeSearch* const own = runtime_of(protocol).search();
  return own != nullptr ? *own : kOfModels;
}
inline const RuntimeSearch& runtime_search(const Scenario& scenario) {
  return runtime_search(*scenario.protocol);
}

}  // namespace detail
}  // namespace seedbed
