// `after:` of a fault: it happens once, at the moment when its condition holds first.
#include <gtest/gtest.h>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"

namespace seedbed {
namespace {

ReadResult read(const std::string& fault) {
  return read_scenario("trigger.yaml",
                       "protocol: raft\nnodes: 3\nduration: 10s\nsettle: 5s\n"
                       "workload: { kind: kv, clients: 2, rate: 20/s }\nchaos:\n  - " +
                           fault + "\n",
                       {});
}

std::vector<FaultRecord> faults_of(const std::string& fault) {
  const ReadResult result = read(fault);
  for (const ScenarioError& error : result.errors) ADD_FAILURE() << error.text();
  seedbed::Run run(std::make_shared<const Scenario>(*result.scenario));
  while (run.world().events() < 50) run.step();
  seedbed::Run copy = run;
  run.to_end();
  copy.to_end();
  EXPECT_EQ(run.world().digest(), copy.world().digest());
  return run.chaos().records();
}

TEST(Trigger, HitsWhoeverLeadsAtTheMomentOfTheElection) {
  const std::vector<FaultRecord> faults =
      faults_of("{ after: becomes leader, isolate: leader, for: 1s }");
  ASSERT_EQ(faults.size(), 1U) << "later elections do not count";
  EXPECT_EQ(faults[0].on.size(), 1U);
  EXPECT_LT(faults[0].at, Time{} + 2_s);
  EXPECT_EQ(*faults[0].until, faults[0].at + 1_s);
}

TEST(Trigger, KnowsMessagesStatesAndTimes) {
  EXPECT_EQ(faults_of("{ after: delivered RequestVote, crash: random, for: 1s }").size(), 1U);
  const auto late =
      faults_of("{ after: any(commit_index >= 20) and time > 3s, pause: all, for: 1s }");
  ASSERT_EQ(late.size(), 1U);
  EXPECT_GT(late[0].at, Time{} + 3_s);
  EXPECT_TRUE(faults_of("{ after: time > 1h, crash: random, for: 1s }").empty());
}

TEST(Trigger, WhatNeverHappensIsNoPass) {
  const ReadResult result = read("{ after: fault kill, crash: random, for: 1s }");
  ASSERT_TRUE(result.scenario);
  seedbed::Run run(std::make_shared<const Scenario>(*result.scenario));
  run.to_end();
  EXPECT_EQ(judge(run).verdict, Verdict::kUnknown) << "a listed fault hit nobody";
}

TEST(Trigger, AConditionThatNamesNothingIsRefusedInItsPlace) {
  const ReadResult result = read("{ after: becomes leder, isolate: leader, for: 1s }");
  ASSERT_EQ(result.errors.size(), 1U);
  EXPECT_EQ(result.errors[0].path, "chaos[0].after");
}

TEST(Trigger, WithEveryItFiresAgainAtTheServerWhereItHappened) {
  const ReadResult result = read("{ every: 1ms, after: becomes leader, crash: it, for: 10ms }");
  seedbed::Run run(std::make_shared<const Scenario>(*result.scenario));
  run.to(Time{} + 9_s);
  std::vector<std::pair<Time, NodeId>> elected;
  std::vector<std::pair<Time, NodeId>> crashed;
  const auto& changes = run.world().role_changes();
  for (std::uint64_t i = 1; i <= changes.last_index(); ++i) {
    if (changes[i].role == "leader") elected.emplace_back(changes[i].at + 1_ns, changes[i].node);
  }
  for (const FaultRecord& fault : run.chaos().records()) {
    crashed.emplace_back(fault.at, fault.on.at(0));
  }
  EXPECT_GT(crashed.size(), 20U);
  EXPECT_EQ(crashed, elected);
}

TEST(Trigger, AChangedFieldNamesItsServer) {
  const auto faults = faults_of("{ every: 2s, after: changed commit_index, pause: it, for: 1ms }");
  ASSERT_EQ(faults.size(), 4U);
  for (const FaultRecord& fault : faults) EXPECT_EQ(fault.on.size(), 1U);
  EXPECT_TRUE(faults_of("{ every: 2s, after: changed epoch, pause: it, for: 1ms }").empty())
      << "the first leader stays";
}

TEST(Trigger, AFaultEndsWhenItsConditionHolds) {
  const auto faults = faults_of("{ at: 2s, isolate: leader, for: 7s, ends_after: becomes leader }");
  ASSERT_EQ(faults.size(), 1U);
  EXPECT_GT(*faults[0].until, Time{} + 2'100_ms);
  EXPECT_LT(*faults[0].until, Time{} + 3_s);
}

TEST(Trigger, ItMeansNobodyWithoutACondition) {
  const ReadResult result = read("{ at: 1s, crash: it }");
  ASSERT_EQ(result.errors.size(), 1U);
  EXPECT_EQ(result.errors[0].path, "chaos[0].crash");
}

TEST(Trigger, LengthsAndPausesMayFollowALaw) {
  const auto crashes =
      faults_of("{ every: { exponential: 500ms }, crash: random, for: { weibull: 100ms } }");
  EXPECT_GT(crashes.size(), 8U);
  EXPECT_LT(crashes.size(), 40U) << "some twenty in ten seconds";
}

}  // namespace
}  // namespace seedbed
