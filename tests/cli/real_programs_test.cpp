// `new server`, `shrink` and `why` with real programs. These tests need only Python.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

nlohmann::json json_printed_by(const std::string& arguments) {
  const Outcome outcome = shell("'" + binary() + "' " + arguments + " --json");
  EXPECT_EQ(outcome.code, 0) << arguments << "\n" << outcome.out << outcome.err;
  return nlohmann::json::parse(outcome.out);
}

class NewServer : public ::testing::Test {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    const Outcome created = seedbed("new server mydb " + folder_ / "mydb");
    ASSERT_EQ(created.code, 0) << created.err;
  }

  TemporaryFolder folder_;
  std::string scenario_ = folder_ / "mydb/scenario.yaml";
  std::string unsynced_ = scenario_ + " --set with.env.SYNC=never";
};

TEST_F(NewServer, PassesUneditedAndReplays) {
  const Outcome run = seedbed("run " + scenario_ + " --verify");
  EXPECT_EQ(run.code, 0) << run.out << run.err;
  EXPECT_THAT(run.out, HasSubstr("exact replay verified"));
}

TEST_F(NewServer, WhyNamesThePowerFailureAndNotTheOtherFaults) {
  const nlohmann::json faults = json_printed_by("why " + unsynced_)["faults"];
  ASSERT_EQ(faults.size(), 3U);
  for (const nlohmann::json& fault : faults) {
    EXPECT_EQ(fault["needed"], fault["what"].get<std::string>().starts_with("crash")) << fault;
  }
}

TEST_F(NewServer, WhyShowsWhatTheCrashDiscardedAndSaysWhenItsRunsAreUsedUp) {
  const Outcome why = seedbed("why " + unsynced_ + " --runs 1");
  EXPECT_THAT(why.out, ::testing::ContainsRegex("! +(n.  )?crash .*/data/.* (bytes|durable)"));
  EXPECT_THAT(why.out, HasSubstr("  calls n"));
  EXPECT_THAT(why.out, HasSubstr("with more --runs"));
}

TEST_F(NewServer, ABundleFailsAfterItIsMovedAndHoldsNothingElseOfThisMachine) {
  std::ofstream(folder_ / "mydb/secret.txt") << "swordfish";
  const std::string bundle = "TOKEN=swordfish '" + binary() + "' bundle ";
  const Outcome written = shell(bundle + unsynced_ + " -o " + folder_ / "report");
  ASSERT_EQ(written.code, 0) << written.out << written.err;
  EXPECT_EQ(shell(bundle + unsynced_ + " -o " + folder_ / "report").code, 2);
  EXPECT_THAT(shell(bundle + scenario_ + " -o " + folder_ / "none").err,
              HasSubstr("does not fail"));

  std::filesystem::remove_all(folder_ / "mydb");
  std::filesystem::rename(folder_ / "report", folder_ / "moved");
  const std::string there = "cd " + folder_ / "moved" + " && ";
  const Outcome replay = shell(there + "'" + binary() + "' run test/scenario.yaml");
  EXPECT_EQ(replay.code, 1) << replay.out << replay.err;
  EXPECT_THAT(slurp(folder_ / "moved/README.md"),
              ::testing::ContainsRegex("`python3.*`[0-9a-f]{64}`"));
  EXPECT_THAT(slurp(folder_ / "moved/why.txt"), HasSubstr("crash"));
  EXPECT_TRUE(std::filesystem::exists(folder_ / "moved/logs/n1.log"));
  const std::string temporary = std::filesystem::path(folder_ / "x").parent_path();
  EXPECT_EQ(
      shell(there + "grep -rlF -e swordfish -e " + temporary + " -e '" + binary() + "' .").out, "");
}

TEST_F(NewServer, AShrunkFileFindsTheScriptAndTheAdapterFromAnotherFolder) {
  const std::string file = folder_ / "small.yaml";
  const nlohmann::json shrunk =
      json_printed_by("shrink " + unsynced_ + " --runs 3 --jobs 1 -o " + file);
  EXPECT_LT(shrunk["after"]["simulated_s"], shrunk["before"]["simulated_s"]);
  EXPECT_EQ(shrunk["cut_short"], true);
  EXPECT_THAT(slurp(file), HasSubstr("mydb/adapter.py"));
  EXPECT_THAT(slurp(file), HasSubstr("settle: 1s")) << "the violation needs no final read";
  EXPECT_EQ(seedbed("run " + file).code, 0);
}

TEST(NewServerName, MustBeUsableAsAFolder) {
  const Outcome refused = seedbed("new server ../up");
  EXPECT_EQ(refused.code, 2);
  EXPECT_THAT(refused.err, HasSubstr("expected a name of a-z"));
}

TEST(PythonAdapter, ReportsOnlyCertainOutcomesAsCertain) {
  if (!is_installed("python3")) GTEST_SKIP() << "python3 is not installed";
  const Outcome tests = shell("PYTHONPATH=tools/python python3 -B tests/cli/adapter_test.py");
  EXPECT_EQ(tests.code, 0) << tests.err;
}

TEST(ShrinkPrograms, LeavesOnePartitionTwoBroadcastsAndTheReads) {
  SEEDBED_NEEDS("python3");
  const TemporaryFolder folder;
  std::filesystem::copy(source_dir() + "/tests/cli/programs/once.py", folder / "once.py");
  std::ofstream(folder / "s.yaml")
      << "protocol: maelstrom\nwith: { command: python3 -S once.py }\nnodes: 2\nduration: 20s\n"
         "workload: { kind: broadcast, clients: 2, rate: 10/s }\n"
         "chaos: [{ every: 5s..8s, partition: halves, for: 4s }]\n";
  const nlohmann::json shrunk = json_printed_by("shrink " + folder / "s.yaml" + " --jobs 1");
  EXPECT_GT(shrunk["before"]["operations"], 150);
  EXPECT_EQ(shrunk["after"]["faults"], 1);
  // A second broadcast lies outside the partition, during which a correct system may refuse one.
  EXPECT_EQ(shrunk["after"]["operations"], 4);
  // A scenario on stdout may be saved anywhere.
  std::filesystem::create_directory(folder / "elsewhere");
  std::ofstream(folder / "elsewhere/small.yaml") << shrunk["document"].get<std::string>();
  EXPECT_EQ(seedbed("run " + folder / "elsewhere/small.yaml").code, 0);
}

}  // namespace
}  // namespace seedbed::testing
