// The definitions in sim/workload/metrics, on histories that are written by hand.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <numeric>

#include "sim/run/figures/figures.h"
#include "sim/verdict/evidence.h"
#include "sim/workload/metrics/availability.h"
#include "sim/workload/metrics/capacity.h"
#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::metrics {
namespace {

using ::testing::ElementsAre;

constexpr Duration kTimeout = 1_s;

Time ms(std::int64_t n) { return Time{} + 1_ms * n; }

Operation cas(Outcome outcome, std::int64_t from_ms, std::int64_t until_ms) {
  return {.command = {.function = kv::Function::kCas},
          .completion = outcome == Outcome::kSucceeded ? Completion::kOk
                        : outcome == Outcome::kUnknown ? Completion::kInfo
                                                       : Completion::kFail,
          .invoked_at = ms(from_ms),
          .returned_at = ms(until_ms),
          .refused = outcome == Outcome::kUnavailable};
}

std::vector<Gap> gaps_in(const std::vector<Operation>& operations) {
  return gaps_between(operations, {}, ms(10'000), kTimeout);
}

TEST(Percentile, IsTheNearestRank) {
  std::vector<int> values = {50, 15, 40, 20, 35};
  const auto at = [&](std::uint32_t n) { return percentile(values, permille(n)); };
  EXPECT_THAT((std::vector{at(0), at(50), at(300), at(400), at(401), at(500), at(1000)}),
              ElementsAre(15, 15, 20, 20, 35, 35, 50));
  values.resize(1000);
  std::iota(values.begin(), values.end(), 1);
  EXPECT_EQ(percentile_of_sorted(values, permille(999)), 999);
}

TEST(Outcome, TellsARejectionFromARefusalAndATimeout) {
  History history;
  history.set_timeout(kTimeout);
  const auto add = [&](kv::Function function, Completion completion, std::int64_t took_ms) {
    const OperationId id = history.invoke({}, {4}, kv::Command{.function = function});
    history.complete(ms(took_ms), id, completion);
    return id;
  };
  add(kv::Function::kCas, Completion::kOk, 5);
  add(kv::Function::kCas, Completion::kFail, 5);
  history.note_refusal(add(kv::Function::kCas, Completion::kFail, 5));
  add(kv::Function::kRead, Completion::kFail, 5);
  add(kv::Function::kRead, Completion::kFail, 1000);
  add(kv::Function::kWrite, Completion::kInfo, 5);
  add(kv::Function::kWrite, Completion::kInfo, 1000);
  history.invoke({}, {4}, kv::Command{});
  std::vector<std::string> found;
  for (const Operation& op : history.operations()) {
    found.push_back(std::string(name_of(outcome_of(op))) + (op.timed_out ? ", timed out" : ""));
  }
  EXPECT_THAT(found,
              ElementsAre("succeeded", "rejected", "unavailable", "unavailable",
                          "unavailable, timed out", "unknown", "unknown, timed out", "unknown"));
}

TEST(Outcome, ATransactionThatTimedOutIsNotAnAbort) {
  History history;
  history.set_timeout(kTimeout);
  for (const std::int64_t took_ms : {20, 1000}) {
    history.complete(ms(took_ms), history.invoke({}, {4}, "txn", "[]"), Completion::kFail, "");
  }
  const std::vector<Operation> operations = history.operations();
  EXPECT_EQ(count_outcomes(operations), (OutcomeCounts{.rejected = 1, .unavailable = 1}));
  EXPECT_TRUE(verdict::is_answered(operations[0]));
  EXPECT_FALSE(verdict::is_answered(operations[1]));
}

TEST(Gaps, DoNotIncludeIdleTime) {
  EXPECT_THAT(gaps_in({cas(Outcome::kSucceeded, 0, 10), cas(Outcome::kRejected, 100, 120),
                       cas(Outcome::kSucceeded, 5000, 5030)}),
              ElementsAre(Gap{ms(0), ms(10), 10_ms}, Gap{ms(100), ms(120), 20_ms},
                          Gap{ms(5000), ms(5030), 30_ms}));
}

TEST(Gaps, LastFromAFailureUntilTheNextSuccess) {
  for (const Outcome failure : {Outcome::kUnavailable, Outcome::kUnknown}) {
    EXPECT_THAT(gaps_in({cas(failure, 100, 110), cas(Outcome::kRejected, 500, 510),
                         cas(Outcome::kSucceeded, 3000, 3100)}),
                ElementsAre(Gap{ms(100), ms(3100), 3_s}));
  }
}

TEST(Gaps, OfPromptRejectionsAreNotOutagesButThoseOfSlowOnesAre) {
  const auto availability_if_each_takes = [](std::int64_t took_ms) {
    std::vector<Operation> operations;
    for (std::int64_t at = 0; at + took_ms <= 5000; at += 10) {
      operations.push_back(cas(Outcome::kRejected, at, at + took_ms));
    }
    const std::vector<Gap> gaps = gaps_in(operations);
    EXPECT_THAT(gaps, ElementsAre(Gap{ms(0), ms(5000), 1_ms * took_ms}));
    return availability(gaps, {}, ms(10'000), 100_ms).ppb;
  };
  EXPECT_EQ(availability_if_each_takes(20), Probability::kOne);
  EXPECT_EQ(availability_if_each_takes(500), Probability::kOne / 2);
}

TEST(Gaps, ACrashedClientDoesNotWaitForever) {
  EXPECT_THAT(gaps_in({Operation{.invoked_at = ms(0)}, cas(Outcome::kSucceeded, 1500, 1510),
                       cas(Outcome::kSucceeded, 9000, 9010)}),
              ElementsAre(Gap{ms(0), ms(1510), 1510_ms}, Gap{ms(9000), ms(9010), 10_ms}));
}

TEST(OutageThreshold, IsFiveMediansBeforeTheFaultWithinBounds) {
  const auto threshold = [](std::int64_t took_ms) {
    const std::vector operations = {
        cas(Outcome::kRejected, 0, 1), cas(Outcome::kSucceeded, 0, took_ms),
        cas(Outcome::kSucceeded, 2000, 2900), cas(Outcome::kSucceeded, 2000, 2900)};
    return outage_threshold(operations, ms(2000), kTimeout);
  };
  EXPECT_THAT((std::vector{threshold(2), threshold(60), threshold(400)}),
              ElementsAre(100_ms, 300_ms, kTimeout));
}

TEST(Capacity, NeverExceedsTheOfferAndIsALowerBoundBelowSaturation) {
  const auto of = [](const std::vector<StepRates>& steps) { return capacity_of(steps); };
  EXPECT_EQ(of({{2200, 2200, 1950}, {2400, 2390, 2662}}), (Capacity{2400, true}));
  EXPECT_EQ(of({{900, 900, 900}, {1200, 1200, 1000}}), (Capacity{1000, false}));
  EXPECT_EQ(of({{800, 800, 800}, {2400, 2400, 30}}), (Capacity{800, false})) << "a collapse";
  EXPECT_EQ(of({{2000, 2000, 1000}, {100, 100, 1100}}), (Capacity{1000, false})) << "a backlog";
}

}  // namespace
}  // namespace seedbed::metrics
