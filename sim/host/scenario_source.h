// Loads a scenario with overrides, a mutant and swarm settings, and builds the commands that
// reproduce its runs.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/experiment_journal.h"
#include "sim/explore/swarm.h"
#include "sim/explore/sweep_plan.h"
#include "sim/host/errors.h"
#include "sim/host/listener.h"
#include "sim/host/version.h"
#include "sim/run/scenario.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::detail {
class SwarmSource;
}

namespace seedbed::host {

struct ScenarioOptions {
  std::string file;
  std::optional<std::uint64_t> seed;
  std::vector<std::string> settings;  // "network.loss=2%"
  std::string mutant;
  std::vector<std::string> plugins;
  bool swarm = false;                  // what the seed draws on top (sim/explore/swarm.h)
  std::string after = {};  // A SeedList of other seeds, which run first in the same process.
  std::string timeout = {};            // a duration; "": the default (limits.h)
  std::string memory = {};             // a size; "": a share of what the machine has
  /// With `swarm`: the seed that draws the settings, instead of the run's own.
  std::optional<std::uint64_t> like = {};
  std::string pilot = {};  // With `swarm`: the id of a stored pilot run (pilot_process.h).
  std::vector<std::string> experiments = {};  // With `swarm`: they replace those of the seed.

  /// The same options again, as arguments for another process.
  std::vector<std::string> arguments() const;
};

/// Adds the protocols of these shared libraries (sim/protocol/protocol.h). Throws BadInput.
void load_plugins(const std::vector<std::string>& paths);

/// Loads the plugins and reads the scenario with the options applied; throws BadInput with every
/// error of the file. `drawn`: what swarm drew, as lines PATH=VALUE.
std::shared_ptr<const Scenario> load_scenario(const ScenarioOptions& options, Listener& listener,
                                              std::vector<std::string>* drawn = nullptr);
void note_warnings(const Scenario& scenario, Listener& listener);

/// All of it is empty if the scenario needs no pilot run.
struct PilotOutcome {
  std::shared_ptr<const detail::Pilot> pilot = {};
  std::string why_no_start = {};  // The runs of a swarm report this, too.
  bool has_broken_down = false;   // It has exceeded a limit, for example.
  std::string id = {};            // A hash of the pilot.
  std::string recording = {};
};

/// A scenario's file, read once however many of its seeds run, and each with settings of its own.
class ScenarioSource {
 public:
  /// Throws BadInput where the file cannot be read; '-' is stdin. Loads no plugins.
  explicit ScenarioSource(ScenarioOptions options);

  /// The same text under other options.
  ScenarioSource with(ScenarioOptions options) const {
    ScenarioSource other = *this;
    other.options_ = std::move(options);
    other.pilot_.reset();
    return other;
  }

  /// The file's tree with the options applied and `more` after them.
  YamlNode tree(std::span<const Setting> more = {}) const;

  /// With the options applied and `more` after them; throws BadInput with every error. Without what
  /// swarm draws.
  std::shared_ptr<Scenario> read(std::span<const Setting> more = {}) const;

  struct Swarmed {
    SwarmDraw draw;
    std::shared_ptr<Scenario> scenario;  // It has the drawn settings and the seed.
  };
  /// What swarm draws for this seed of the scenario, as read without it.
  Swarmed swarm(const Scenario& scenario, std::uint64_t seed) const {
    return swarm(scenario, seed, options_.experiments);
  }
  Swarmed swarm(const Scenario& scenario, std::uint64_t seed,
                const std::vector<std::string>& experiments) const;
  /// Returns null if the scenario has no experiments, or if the options determine its faults.
  std::unique_ptr<detail::ExperimentJournal> journal(const Scenario& scenario, Shard shard) const;
  /// Runs the pilot of real servers at the first call, which should precede any fork of workers.
  const PilotOutcome& pilot(const Scenario& scenario, Listener* listener = nullptr) const;

  const ScenarioOptions& options() const { return options_; }
  /// The paths and values of `--set`, which a swarm leaves alone.
  std::vector<Setting> pinned() const;
  const std::string& text() const { return text_; }

 private:
  std::shared_ptr<Scenario> scenario_in(ReadResult read) const;
  bool pins_faults() const;
  void check_experiments(const Scenario& scenario) const;

  ScenarioOptions options_;
  std::string path_;  // of the file that `options_` names
  std::string text_;
  std::shared_ptr<const YamlNode> parsed_;  // It is null if the text has a syntax error.
  std::shared_ptr<const detail::SwarmSource> for_swarms_;
  mutable std::optional<PilotOutcome> pilot_;
};

/// Reports each swarm setting that the scenario rejected, with the reason.
void note_rejected(const SwarmDraw& draw, Listener& listener);

/// How the user called this program: "tools/seedbed", "../tools/seedbed", "seedbed".
std::string program_called();
/// "tools/seedbed run FILE --set ... --seed N": what has that run again, as a shell in the same
/// folder reads it; or another command that takes the same options.
std::string repeat_command(const ScenarioOptions& options, std::uint64_t seed,
                           std::string_view command = "run");
/// "tools/seedbed verify FILE --set ... --seeds N": what tells where its histories part.
std::string verify_command(const ScenarioOptions& options, std::uint64_t seed);
/// "tools/seedbed sweep FILE --set ... --like N": runs more seeds with this seed's swarm settings.
std::string like_command(ScenarioOptions options, std::uint64_t seed);
/// What has it run again in gdb, which stops when this event begins.
std::string debug_command(const ScenarioOptions& options, std::uint64_t seed, std::uint64_t event);

}  // namespace seedbed::host
