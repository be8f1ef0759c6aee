// What the record of disturbances excuses, and the rules for the rounds of `http`.
#include "sim/verdict/disturbances.h"

#include <gtest/gtest.h>

#include "sim/programs/verdict/rounds.h"

namespace seedbed::verdict {
namespace {

constexpr NodeId kHitNodes[] = {{1}};
constexpr Disturbance kBriefPause = {&faults::kPause, Time{} + 10_s, Time{} + 11_s, kHitNodes};

/// The recovery time is 5 s.
bool is_explained(const Disturbances& record, Duration from, Duration until, bool hangs = false) {
  return record.explain({Time{} + from, Time{} + until, hangs}, 5_s);
}

TEST(Disturbances, AFaultExplainsErrorsFromItsBeginningToTheEndOfTheRecoveryTime) {
  const Disturbances record = {{kBriefPause}};
  EXPECT_FALSE(is_explained(record, 8_s, 9_s));
  EXPECT_TRUE(is_explained(record, 8_s, 10_s));
  EXPECT_TRUE(is_explained(record, 16_s, 20_s));
  EXPECT_FALSE(is_explained(record, 17_s, 20_s));
}

TEST(Disturbances, OnlyARequestThatMetTheFaultMayHangBeyondTheRecoveryTime) {
  const Disturbances record = {{kBriefPause}};
  EXPECT_TRUE(is_explained(record, 11_s, 60_s, true));
  EXPECT_TRUE(is_explained(record, 12_s, 16_s, true));
  EXPECT_FALSE(is_explained(record, 12_s, 17_s, true));
}

TEST(Disturbances, NoRequestMayHangBeyondTheRecoveryTimeOfAFaultThatOnlyDelays) {
  Disturbances record = {{kBriefPause}};
  record.faults[0].only_delays = true;
  EXPECT_TRUE(is_explained(record, 5_s, 16_s, true));
  EXPECT_FALSE(is_explained(record, 5_s, 17_s, true));
}

TEST(Disturbances, AFaultCountsOnlyAsFarAsItReaches) {
  using enum Disturbance::Reach;
  for (const auto reach : {kNothing, kOwnNodes, kOrder, kService}) {
    Disturbances record = {{kBriefPause}};
    record.faults[0].reach = reach;
    EXPECT_EQ(record.end(NodeId{1}) == kBriefPause.until, reach != kNothing);
    EXPECT_EQ(record.end() == kBriefPause.until, reach == kOrder || reach == kService);
    EXPECT_EQ(is_explained(record, 10_s, 11_s), reach == kService);
  }
}

TEST(Disturbances, LastingHarmNeverEnds) {
  EXPECT_TRUE(is_explained({{{&faults::kKill, Time{}, Time{}, kHitNodes}}}, 99_s, 99_s));
}

TEST(Disturbances, ALostOrVeryLatePacketOfASwarmIsABriefFault) {
  for (const Duration delay : {0_ms, 89_ms, 90_ms}) {
    Disturbances record = {.is_network_a_fault = true};
    record.mishaps.add({Time{} + 10_s, {1}, {2}, delay});
    EXPECT_EQ(is_explained(record, 14_s, 15_s), delay != 89_ms);
    EXPECT_FALSE(is_explained(record, 8_s, 9_s));
    EXPECT_FALSE(is_explained(record, 16_s, 17_s));
  }
}

TEST(Disturbances, BackgroundLossExcusesOnlyARequestThatMayHaveWaitedForIt) {
  Disturbances record;
  record.mishaps.add({Time{} + 10_s, {1}, {2}});
  EXPECT_TRUE(is_explained(record, 10_s, 10'090_ms));
  EXPECT_FALSE(is_explained(record, 10_s, 10'089_ms));
  EXPECT_FALSE(is_explained(record, 14_s, 15_s));
  EXPECT_EQ(record.wait_for_losses({2}, Time{}, Time{} + 20_s), 1_s);
  EXPECT_EQ(record.wait_for_losses({3}, Time{}, Time{} + 20_s), 0_s);
}

TEST(Disturbances, AFaultThatPicksMessagesExcusesOnlyThroughThem) {
  Disturbances record = {{{&faults::kLoss, Time{}, Time{} + 60_s, kHitNodes}}};
  record.faults[0].first_effect = Time::never();
  record.picked_messages.add({Time{} + 10_s, {1}, {2}});
  EXPECT_FALSE(is_explained(record, 8_s, 9_s));
  EXPECT_TRUE(is_explained(record, 14_s, 15_s));
  EXPECT_FALSE(is_explained(record, 16_s, 17_s));
}

TEST(Disturbances, ALostPacketExcusesNothingAtUnconnectedNodes) {
  Disturbances record = {.components = {{{1}, 1}, {{2}, 1}, {{3}, 3}}};
  record.mishaps.add({Time{}, {1}, {2}});
  EXPECT_TRUE(record.explain({Time{}, Time{} + 1_s, false, {2}}, 5_s));
  EXPECT_FALSE(record.explain({Time{}, Time{} + 1_s, false, {3}}, 5_s));
}

TEST(Disturbances, HoldsExcuseOnlyTheRequestsThatTheyDelay) {
  const Disturbances record = {.holds = {{Time{}, Time{} + 50_ms}, {Time{} + 1_s, Time{} + 2_s}}};
  EXPECT_TRUE(is_explained(record, 0_s, 1'040_ms));
  EXPECT_FALSE(is_explained(record, 0_s, 1'039_ms));
  EXPECT_FALSE(is_explained(record, 2_s, 3_s));
}

TEST(RoundRules, DecideADelivery) {
  const auto rule = [](const Delivery& seen) {
    const auto* const found = rule_for(kDeliveryRules, seen);
    return found != nullptr ? found->name : "pass";
  };
  EXPECT_EQ(rule({}), "pass");
  EXPECT_EQ(rule({.is_accepted = true}), "lost");
  EXPECT_EQ(rule({.is_accepted = true, .is_below_route = true}), "longer path");
  EXPECT_EQ(rule({.is_accepted = true, .may_be_unreadable = true}), "unreadable");
  EXPECT_EQ(rule({.is_accepted = true, .least = 1, .most = 1, .may_be_unreadable = true}), "pass");
  EXPECT_EQ(rule({.is_accepted = true, .least = 2, .most = 2}), "pass");
  EXPECT_EQ(rule({.must_be_single = true, .least = 1, .most = 1}), "pass");
  EXPECT_EQ(rule({.must_be_single = true, .least = 1, .most = 2}), "batch");
  EXPECT_EQ(rule({.must_be_single = true, .least = 2, .most = 2}), "duplicate");
  EXPECT_EQ(rule({.must_be_single = true, .least = 2, .most = 2, .is_doubtful = true}),
            "unstated key");
  EXPECT_EQ(rule({.is_accepted = true, .is_indirect = true}), "indirect");
  EXPECT_EQ(rule({.is_refused = true}), "pass");
  EXPECT_EQ(rule({.is_refused = true, .least = 1, .most = 1}), "refused");
}

}  // namespace
}  // namespace seedbed::verdict
