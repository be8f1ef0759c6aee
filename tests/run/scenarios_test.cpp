// Every scenario of the repository, simulated once for each of three seeds. The same runs show that
// the scenario ends as it expects, that a copy of a run continues like the original, and that the
// digests are those in testdata/digests.txt under every compiler and level of optimisation.
//
// A change that is meant to change histories rewrites that file with SEEDBED_REWRITE=1.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <map>
#include <set>
#include <sstream>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tests/support/paths.h"
#include "tests/support/scenarios.h"

namespace seedbed {
namespace {

constexpr std::uint64_t kGoldenSeeds = 3;
constexpr std::uint64_t kLongSeeds = 10;

std::string digests_path() { return testing::source_dir() + "/tests/run/testdata/digests.txt"; }

/// The lines of each scenario, one per seed: scenario, seed, digest, events.
std::map<std::string, std::string> stored_digests() {
  std::map<std::string, std::string> digests;
  std::ifstream in(digests_path());
  for (std::string line; std::getline(in, line);) {
    digests[line.substr(0, line.find(' '))] += line + "\n";
  }
  return digests;
}

std::string digest_line(const std::string& name, const seedbed::Run& run) {
  return fmt::format("{} {} {:016x} {}\n", name, run.scenario().world.seed, run.world().digest(),
                     run.world().events());
}

std::uint64_t seed_in_file(const std::string& name) {
  const ReadResult read = read_scenario_file(testing::source_dir() + "/scenarios/" + name, {});
  return read.scenario ? read.scenario->world.seed : 0;
}

seedbed::Run finished(const std::shared_ptr<const Scenario>& scenario) {
  seedbed::Run run(scenario);
  run.to_end();
  return run;
}

void expect_as_expected(const seedbed::Run& run) {
  const Scenario& scenario = run.scenario();
  const Result result = judge(run);
  EXPECT_TRUE(result.as_expected) << "seed " << result.seed << "\n" << testing::failures(result);
  if (scenario.expects_pass() && scenario.workload && !scenario.published) {
    // A scenario with a script or a low rate must acknowledge at least half of its operations.
    const bool has_mostly_succeeded = result.ok > result.fail + result.info;
    EXPECT_TRUE(result.throughput_millihertz > 5'000U || has_mostly_succeeded)
        << "too few operations were acknowledged";
  }
}

/// Runs the first seed, and copies the run at a random event. The copy must end as the original
/// does.
seedbed::Run finished_beside_a_copy(const std::string& name, const std::string& stored_lines) {
  std::string skipped;
  std::uint64_t events = 1;
  std::istringstream(stored_lines) >> skipped >> skipped >> skipped >> events;
  const std::uint64_t point = Rng(hash_text(name)).below(events);
  seedbed::Run run(testing::read(name, 1));
  while (run.world().events() < point && run.step()) continue;
  seedbed::Run copy = run;
  copy.to_end();
  run.to_end();
  EXPECT_EQ(digest_line(name, copy), digest_line(name, run)) << "copied at event " << point;
  EXPECT_EQ(copy.violations().size(), run.violations().size());
  return run;
}

/// Returns the scenario's digest lines. An expected violation needs the seed in the file, whereas a
/// scenario that expects to pass must pass with every seed.
std::string try_scenario(const std::string& name, const std::string& stored_lines) {
  const std::uint64_t own_seed = seed_in_file(name);
  std::string lines;
  std::set<std::uint64_t> digests;
  for (std::uint64_t seed = 1; seed <= kGoldenSeeds; ++seed) {
    const seedbed::Run run = seed == 1 ? finished_beside_a_copy(name, stored_lines)
                                       : finished(testing::read(name, seed));
    lines += digest_line(name, run);
    EXPECT_TRUE(digests.insert(run.world().digest()).second) << "two seeds have the same history";
    if (seed == own_seed || run.scenario().expects_pass()) expect_as_expected(run);
  }
  if (own_seed < 1 || own_seed > kGoldenSeeds) {
    expect_as_expected(finished(testing::read(name, own_seed)));
  }
  return lines;
}

/// The mutant fails because of the rule that it breaks, and not because of the scenario's faults.
void expect_the_correct_protocol_to_pass(const std::string& name, std::uint64_t seed) {
  const Result result = judge(finished(testing::read_correct(name, seed)));
  EXPECT_EQ(result.verdict, Verdict::kPass) << name << ", seed " << seed << "\n"
                                            << testing::failures(result);
}

std::string folder_of(const std::string& name) { return name.substr(0, name.find('/')); }

std::set<std::string> folders_of(const std::vector<std::string>& names) {
  std::set<std::string> folders;
  for (const std::string& name : names) folders.insert(folder_of(name));
  return folders;
}

std::vector<std::string> mutant_files() {
  return testing::with_key(testing::scenario_files(), "mutant");
}

/// The same folders as those of `mutant_files`, without reading a file when a test process starts.
std::vector<std::string> files_in_mutant_folders() {
  return testing::scenario_files(
      [](const std::string& name) { return name.contains("/mutants/"); });
}

/// There is one test per folder, because starting a test costs more than most scenarios do.
class ScenarioFolder : public ::testing::TestWithParam<std::string> {
 protected:
  static std::vector<std::string> in_folder(std::vector<std::string> names) {
    std::erase_if(names, [](const std::string& name) { return folder_of(name) != GetParam(); });
    return names;
  }
};

class Golden : public ScenarioFolder {};
class GoldenSample : public ScenarioFolder {};
class ScenariosLong : public ScenarioFolder {};
class MutantScenarios : public ScenarioFolder {};
class MutantScenariosLong : public ScenarioFolder {};

TEST_P(Golden, ScenariosEndAsTheyExpectWithTheirStoredDigests) {
  std::map<std::string, std::string> digests = stored_digests();
  const bool rewrite = std::getenv("SEEDBED_REWRITE") != nullptr;
  for (const std::string& name : in_folder(testing::scenario_files())) {
    SCOPED_TRACE(name);
    const std::string lines = try_scenario(name, digests[name]);
    if (rewrite) digests[name] = lines;
    EXPECT_EQ(lines, digests[name]) << "scenario, seed, digest, events";
  }
  if (rewrite) {
    std::ofstream out(digests_path());
    for (const std::string& name : testing::scenario_files()) out << digests[name];
  }
}

/// What a sanitizer build runs instead: the first seed, in a run that is replaced by its copy again
/// and again, so that anything which a copy shares with its original is used after it was freed.
TEST_P(GoldenSample, CopiesOfTheFirstSeedHaveItsStoredDigest) {
  constexpr std::uint64_t kEventsPerCopy = 5'000;
  std::map<std::string, std::string> digests = stored_digests();
  for (const std::string& name : in_folder(testing::scenario_files())) {
    auto run = std::make_unique<seedbed::Run>(testing::read(name, 1));
    while (run->step()) {
      if (run->world().events() % kEventsPerCopy == 100) run = std::make_unique<seedbed::Run>(*run);
    }
    run->to_end();
    EXPECT_TRUE(digests[name].starts_with(digest_line(name, *run))) << digest_line(name, *run);
    if (run->scenario().expects_pass()) expect_as_expected(*run);
  }
}

TEST_P(ScenariosLong, ThatExpectToPassDoSoWithMoreSeeds) {
  for (const std::string& name : in_folder(testing::scenario_files())) {
    SCOPED_TRACE(name);
    const std::uint64_t seeds = testing::read(name)->expects_pass() ? kLongSeeds : 1;
    for (std::uint64_t i = 0; i < seeds; ++i) {
      expect_as_expected(finished(testing::read(name, seed_in_file(name) + i)));
    }
  }
}

TEST_P(MutantScenarios, PassWithTheCorrectProtocol) {
  for (const std::string& name : in_folder(mutant_files())) {
    expect_the_correct_protocol_to_pass(name, seed_in_file(name));
    expect_the_correct_protocol_to_pass(name, seed_in_file(name) + 1);
  }
}

TEST_P(MutantScenariosLong, PassWithTheCorrectProtocolAndMoreSeeds) {
  for (const std::string& name : in_folder(mutant_files())) {
    for (std::uint64_t seed = 1; seed <= kLongSeeds; ++seed) {
      expect_the_correct_protocol_to_pass(name, seed);
    }
  }
}

#define SEEDBED_FOR_FOLDERS(suite, files)                                          \
  INSTANTIATE_TEST_SUITE_P(Folders, suite, ::testing::ValuesIn(folders_of(files)), \
                           [](const auto& tested) { return testing::test_name(tested.param); })

SEEDBED_FOR_FOLDERS(Golden, testing::scenario_files());
SEEDBED_FOR_FOLDERS(GoldenSample, testing::scenario_files());
SEEDBED_FOR_FOLDERS(ScenariosLong, testing::scenario_files());
SEEDBED_FOR_FOLDERS(MutantScenarios, files_in_mutant_folders());
SEEDBED_FOR_FOLDERS(MutantScenariosLong, files_in_mutant_folders());

}  // namespace
}  // namespace seedbed
