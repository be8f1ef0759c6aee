// Seeds that are undecided, and seeds of correct models that are hard to decide.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

TEST(UndecidedSeed, IsExplainedAndShrunk) {
  const TemporaryFolder folder;
  const std::string file = folder / "pending.yaml", small = folder / "small.yaml";
  std::ofstream(file) << R"(
protocol: raft
nodes: 3
duration: 2s
chaos: [{ at: 500ms, pause: n2, for: 100ms }, { at: 1s, crash: n1, for: 100ms }]
check: [{ name: pending, leads_to: { from: fault crash, to: up == 9, within: 1h } }])";
  ASSERT_EQ(seedbed("run " + file).code, 3);
  const Outcome why = seedbed("why " + file);
  EXPECT_EQ(why.code, 0) << why.err;
  EXPECT_THAT(why.out, ::testing::AllOf(HasSubstr("pending is unknown"), HasSubstr("crash for")));
  EXPECT_EQ(nlohmann::json::parse(seedbed("why --json " + file).out)["verdict"], "unknown");

  ASSERT_EQ(seedbed("shrink " + file + " -o " + small).code, 0);
  EXPECT_EQ(seedbed("run " + small).code, 3);
  EXPECT_THAT(slurp(small), ::testing::AllOf(HasSubstr("crash:"), Not(HasSubstr("pause:"))));
}

TEST(HardSeeds, OfCorrectModelsPass) {
  for (const auto& [protocol, seed] : {
           std::pair{"event_log", 5210362},  // A backlog outlasts its fault by 20 s.
           {"event_log", 130547437},         // The consumers are far behind.
           {"crdt", 130547845},              // The state outgrows the disk during the audit.
           {"services", 4507560},            // The run ends in a spell of shed load.
           {"sharded_store", 6004036},       // The coordinator has no reason to respond.
           {"sharded_store", 939281803},     // It ends before a halted server restarts.
           {"quorum_store", 2763498},        // A write takes effect between the final reads.
           {"quorum_store", 8415127},
           {"quorum_store", 6729428},
           {"raft", 305349357},         // A rare kind of operation is unlucky twice.
           {"replication", 814701251},  // Stale reads may have seen any of many deletions.
       }) {
    const Outcome run = seedbed(std::string("run scenarios/") + protocol +
                                "/swarm.yaml --swarm --seed " + std::to_string(seed));
    EXPECT_EQ(run.code, 0) << run.out << run.err;
  }
}

}  // namespace
}  // namespace seedbed::testing
