// Faults that select their nodes, but apply to no message or disk operation.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"

namespace seedbed {
namespace {

class UntouchedFaults : public ::testing::Test {
 protected:
  /// Runs Raft without clients, which sends heartbeats but writes nothing after its election.
  void run(const std::string& entry) {
    const std::string text =
        fmt::format("protocol: raft\nduration: 4s\nsettle: 1s\nchaos: [{{ {} }}]", entry);
    Simulation simulation(
        std::make_shared<Scenario>(read_scenario("s.yaml", text, {}).scenario.value()));
    simulation.to_end();
    result_ = judge(simulation);
    took_effect_ = simulation.chaos().took_effect(0);
    messages_lost_ = simulation.world().messages().lost;
  }
  bool has_note(const std::string& text) const {
    return ::testing::Value(result_.notes, ::testing::Contains(::testing::HasSubstr(text)));
  }

  Result result_;
  bool took_effect_ = false;
  std::uint64_t messages_lost_ = 0;
};

TEST_F(UntouchedFaults, ALossCountsTheMessagesThatItAppliedTo) {
  run("at: 2s, loss: 100%, only: AppendEntries, for: 100ms");
  EXPECT_GT(messages_lost_, 0U);
  EXPECT_EQ(result_.faults.at(0).touched, messages_lost_);
  EXPECT_TRUE(took_effect_);
  EXPECT_FALSE(has_note("applied to no"));
}

TEST_F(UntouchedFaults, AHoldCountsOnlyTheMessagesThatItKept) {
  run("at: 2s, hold: 3, for: 1s");
  EXPECT_EQ(result_.faults.at(0).touched, 3U);
}

TEST_F(UntouchedFaults, ABandwidthLimitCountsTheMessagesOfItsUplinks) {
  run("at: 2s, bandwidth: 1Mbps, for: 1s");
  EXPECT_GT(result_.faults.at(0).touched, 0U);
}

TEST_F(UntouchedFaults, AnOnlyThatMatchesNothingPreventsAPass) {
  run("at: 2s, loss: 100%, only: TimeoutNow");
  EXPECT_EQ(result_.faults.at(0).touched, 0U);
  EXPECT_FALSE(took_effect_);
  EXPECT_NE(result_.verdict, Verdict::kPass);
  EXPECT_TRUE(has_note("applied to no message"));
}

TEST_F(UntouchedFaults, AFaultThatSparesAllByChanceHasHadNoEffect) {
  run("at: 2s, loss: 0.0000001%, only: AppendEntries");
  EXPECT_EQ(result_.faults.at(0).touched, 0U);
  EXPECT_FALSE(took_effect_);
  run("at: 0s, disk_error: all, chance: 0.0000001%");
  EXPECT_EQ(result_.faults.at(0).touched, 0U);
}

TEST_F(UntouchedFaults, OneFiringWithAMatchIsEnough) {
  run("from: 0s, gap: 1s, delay: 1ms, only: RequestVote, for: 1s");
  EXPECT_EQ(result_.faults.back().touched, 0U);
  EXPECT_TRUE(took_effect_);
  EXPECT_FALSE(has_note("applied to no"));
}

TEST_F(UntouchedFaults, AnIdleDiskPreventsAPass) {
  run("at: 2s, disk_full: all, for: 1s");
  EXPECT_EQ(result_.verdict, Verdict::kUnknown);
  EXPECT_TRUE(has_note("applied to no disk operation"));
  run("at: 0s, disk_slow: all, by: 1ms, for: 1s");
  EXPECT_GT(result_.faults.at(0).touched, 0U);
  EXPECT_FALSE(has_note("applied to no"));
}

TEST_F(UntouchedFaults, AnOptionalEntryGetsNoNote) {
  run("at: 2s, loss: 100%, only: TimeoutNow, optional: true");
  EXPECT_FALSE(has_note("applied to no"));
}

}  // namespace
}  // namespace seedbed
