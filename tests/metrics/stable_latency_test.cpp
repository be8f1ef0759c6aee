#include "sim/workload/metrics/stable_latency.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace seedbed::metrics {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// Builds a history in which no two operations overlap, and each takes 10 ms.
struct SequentialHistory {
  void at(Duration start, std::string_view function, std::string asked, std::string answer,
          Completion completion = Completion::kOk) {
    const OperationId id = history.invoke(Time{} + start, {9}, function, std::move(asked));
    history.complete(Time{} + start + 10_ms, id, completion, std::move(answer));
  }
  std::vector<Duration> latencies() const { return stable_latencies(history.operations()); }
  History history;
};

TEST(StableLatency, RunsFromTheAcknowledgementToTheLastReadWithoutTheValue) {
  SequentialHistory h;
  h.at(0_ms, "broadcast", "[7 1]", "[7 1]");
  h.at(20_ms, "broadcast", "[8 1]", "[8 1]");
  h.at(100_ms, "read", "[1 nil]", "[1 [8 7]]");
  h.at(200_ms + 900_us, "read", "[2 nil]", "[2 [8]]");
  h.at(300_ms, "read", "[2 nil]", "[2 [7 8]]");
  h.at(400_ms, "read", "[2 nil 8]", "[2 [8] 8]");  // It does not ask for 7.
  h.at(500_ms, "read", "[3 nil]", "", Completion::kFail);
  EXPECT_THAT(h.latencies(), ElementsAre(0_ms, 190_ms));
}

TEST(StableLatency, AnUnacknowledgedElementIsKnownOnceItIsRead) {
  SequentialHistory h;
  h.at(0_ms, "add", "-5", "", Completion::kInfo);
  h.at(100_ms, "read", "nil", "[-5]");
  h.at(150_ms, "read", "nil", "[]");
  h.at(200_ms, "read", "nil", "[-5]");
  EXPECT_THAT(h.latencies(), ElementsAre(40_ms));
}

TEST(StableLatency, LostAndUnreadElementsHaveNone) {
  SequentialHistory h;
  h.at(0_ms, "add", "1", "1");
  h.at(100_ms, "read", "nil", "[1]");
  h.at(200_ms, "read", "nil", "[]");
  h.at(300_ms, "add", "2", "2");
  EXPECT_THAT(h.latencies(), IsEmpty());
}

TEST(StableLatency, QuantilesAreThoseOfJepsen) {
  std::vector<Duration> sorted;
  sorted.reserve(100);
  for (std::int64_t i = 0; i < 100; ++i) sorted.push_back(1_ms * i);
  std::vector<Duration> found;
  for (const StableLatency& q : stable_quantiles(sorted)) found.push_back(q.latency);
  EXPECT_THAT(found, ElementsAre(0_ms, 50_ms, 95_ms, 99_ms, 99_ms));
}

}  // namespace
}  // namespace seedbed::metrics
