// The outcomes that count as a pass for a property test in a user's project.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "sim/public/tries.h"
#include "tests/support/paths.h"
#include "tests/support/temporary_folder.h"

namespace seedbed {
namespace {

TEST(Tries, NoSeedIsNoPass) {
  const std::string file = testing::source_dir() + "/scenarios/raft/isolated-leader.yaml";
  EXPECT_TRUE(try_seeds(file, {.seeds = {1, 2}, .budget = std::chrono::days(1)}).as_wanted);
  const Tried none = try_seeds(file, {.seeds = {2, 1}});
  EXPECT_FALSE(none.as_wanted);
  EXPECT_EQ(none.text, "0 seeds");
}

TEST(Tries, SwarmFindsWhatTheScenarioAloneCannot) {
  const std::string file = testing::source_dir() + "/scenarios/raft/small-world.yaml";
  Tries tries{.seeds = {1, 30}, .budget = std::chrono::days(1)};
  tries.settings = {{"workload", "{ kind: kv, clients: 2, rate: 50/s }"}, {"rules", "false"}};
  EXPECT_FALSE(try_mutant(file, "acknowledges-early", tries).as_wanted);
  tries.swarm = true;
  EXPECT_TRUE(try_mutant(file, "acknowledges-early", tries).as_wanted);
  tries.seeds = {1, 20};
  const Tried correct = try_seeds(file, tries);
  EXPECT_TRUE(correct.as_wanted) << correct.text;
}

TEST(Tries, ALongScenarioGoesIntoAFile) {
  const testing::TemporaryFolder folder;
  std::string text = "protocol: raft\nnodes: 3\nduration: 1s\nworkload: { kind: kv }\nchaos:\n";
  for (int i = 0; i < 60; ++i) text += "  - { at: " + std::to_string(i) + "ms, isolate: all }\n";
  std::ofstream(folder / "long.yaml") << text << "check: [{ name: early, always: time < 900ms }]";
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(folder / ".");
  const std::string said = try_seeds("long.yaml", {.budget = {}}).text;
  std::filesystem::current_path(before);
  ASSERT_TRUE(said.ends_with(".yaml\n")) << said;
  const std::size_t name = said.rfind("shrunk-");
  EXPECT_TRUE(
      try_seeds(folder / said.substr(name, said.size() - name - 1), {.seeds = {1, 1}}).as_wanted);
}

}  // namespace
}  // namespace seedbed
