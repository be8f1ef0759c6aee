// The implementation of sim/public/testing.h, for use with other test frameworks. It runs a
// scenario over a range of seeds and describes the first failure.
//
//   const seedbed::Tried tried = seedbed::try_seeds("relay.yaml", {.seeds = {1, 500}});
//   if (!tried.as_wanted) std::cerr << tried.text;
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/exhaust/exhaust.h"
#include "sim/explore/sweep_plan.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"

namespace seedbed {

/// The seeds that a test runs, and its time budget.
struct Tries {
  SeedRange seeds{1, 100};
  /// Regression seeds, which run first regardless of the budget.
  std::vector<std::uint64_t> pinned = {};
  /// The time after which no new seed starts. Shrinking gets 5 million events for each second.
  std::chrono::milliseconds budget{10'000};
  std::vector<Setting> settings = {};  // Overrides for the file, such as {"nodes", "5"}.
  /// The number of worker processes; 0 means one per CPU. In a worker, a crash or a hang is a
  /// failure of that seed. If unset, the seeds run in the calling process.
  std::optional<unsigned> jobs = {};
  /// A file for the HTML report of the seed that fails, or that kills the mutant.
  std::string report = {};
  /// Each seed gets its own faults and settings, as with `--swarm`. This needs a scenario file.
  bool swarm = false;
};

/// How a test explores a small world. The bounds are the scenario's.
struct Exploration {
  std::vector<Setting> settings = {};  // Overrides for the file, such as {"exhaust.crashes", "1"}.
  /// A search that is incomplete after this time, or at this size in bytes, fails the test.
  std::chrono::milliseconds budget{600'000};
  std::uint64_t memory = std::uint64_t{2} << 30;
};

struct Tried {
  bool as_wanted = true;
  std::string text;  // The number of seeds run, or a report on the one that failed.
  std::uint64_t seed = 0;
};

/// Runs seeds until one does not end as the scenario expects.
Tried try_seeds(const std::string& file, const Tries& tries);
/// Runs a scenario built in C++. It has no source text, so failures are not shrunk.
Tried try_seeds(const Scenario& scenario, const Tries& tries);
/// Runs seeds until one violates the check that should kill the mutant.
Tried try_mutant(const std::string& file, std::string_view mutant, const Tries& tries);
/// Explores every order of events. It is as wanted if it ends as the scenario expects, or with a
/// mutant, if it finds a violation.
Tried try_every_order(const std::string& file, const Exploration& exploration,
                      std::string_view mutant = "");

/// Returns a command such as "SEEDBED_SEED=17 ./relay_test --gtest_filter=Relay.LosesNoWrite".
std::string test_command(std::uint64_t seed, const std::string& test);

}  // namespace seedbed
