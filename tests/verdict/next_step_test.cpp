// When the audit goes on, and which servers it tries.
#include <gtest/gtest.h>

#include "tests/verdict/written.h"

namespace seedbed::verdict {
namespace {

TEST(NextStep, ContinuesUntilEachDutyIsMetOrItsTimeIsUp) {
  Written w;
  EXPECT_EQ(w.next().calm, 0_s);
  w.pin_clients();
  w.fail_writes_of_a_client(1, Reply::kRefused);
  EXPECT_EQ(w.next().calm, 1_s);
  w.evidence.extension.calm = 40_s;
  EXPECT_EQ(w.next().calm, 50_s) << "one failure may be bad luck";
  w.evidence.extension.calm = 320_s;
  EXPECT_EQ(w.next().calm, 320_s);
  w.evidence.extension.calm = 2_s;
  w.add(1, 51_s, "write", Reply::kOk, kSecondClient);
  EXPECT_EQ(w.next().calm, 2_s);
}

TEST(NextStep, TriesAReliableNetworkBeforeItExcusesAFailure) {
  Written w;
  w.evidence.conditions.is_lossy = true;
  EXPECT_FALSE(w.next().reliable_at);
  w.add(1, 31_s, "read", Reply::kNone);
  w.add(1, 32_s, "read", Reply::kOk);
  EXPECT_EQ(w.next().reliable_at, Time{} + 50_s);
}

TEST(NextStep, SendsAClientToARestartedServerThatAllHaveLeft) {
  Written w;
  w.add(1, 1_s, "read", Reply::kOk, kSecondClient);
  w.evidence.servers[1].has_restarted = true;
  EXPECT_EQ(w.next().tried, std::vector{NodeId{2}});
}

TEST(NextStep, SendsAClientToEachServerThatMustServeButGotOnlyRetries) {
  Written w;
  w.promise.serving = PromisedServers::kAll;
  EXPECT_EQ(w.next().tried, (std::vector<NodeId>{{2}, {3}}));
}

TEST(NextStep, SendsAClientToAServerThatMustServeButWasTriedOnlyDuringTheFaults) {
  Written w;
  w.promise.serving = PromisedServers::kAll;
  w.add(1, 15_s, "read", Reply::kNone, kSecondClient);
  EXPECT_EQ(w.next().tried, (std::vector<NodeId>{{2}, {3}}));
}

TEST(NextStep, AwaitsAServerThatWasCalledOnlyDuringTheFaults) {
  Written w;
  w.pin_clients();
  w.evidence.faults.end = Time{} + 41_s;
  w.add(30, 47_s, "read", Reply::kOk);
  EXPECT_EQ(w.next().calm, 0_s);
  w.add(1, 15_s, "read", Reply::kNone, kSecondClient);
  EXPECT_EQ(w.next().calm, 1_s);
  w.add(1, 48_s, "write", Reply::kOk, kSecondClient);
  EXPECT_EQ(w.next().calm, 0_s);
}

TEST(NextStep, OnlyOverloadLengthensADeclaredRecoveryTime) {
  Written w;
  w.add(1, 31_s, "read", Reply::kNone);
  EXPECT_EQ(w.next().calm, 0_s);
  EXPECT_EQ(w.next({"a backlog"}).examined_from, Time{} + 52_s);
  EXPECT_FALSE(w.next({"a backlog"}).unloaded_at);
  EXPECT_TRUE(w.next({"a backlog", true}).unloaded_at);
}

}  // namespace
}  // namespace seedbed::verdict
