// The comparison of a window with its offered load, on written histories.
#include "sim/workload/metrics/throughput.h"

#include <gtest/gtest.h>

namespace seedbed::metrics {
namespace {

/// The operations of one second, by outcome.
struct OneSecond {
  int succeeded = 0, rejected = 0, unknown = 0;
};

bool keeps_up_after(OneSecond usual, OneSecond last, Throughput::Load load = {}) {
  std::vector<Operation> operations;
  for (int second = 0; second <= 10; ++second) {
    const auto [succeeded, rejected, unknown] = second < 10 ? usual : last;
    for (int i = 0; i < succeeded + rejected + unknown; ++i) {
      Operation& op = operations.emplace_back();
      op.command.function = kv::Function::kCas;
      op.invoked_at = Time{} + 1_s * second + 1_ms * i;
      op.returned_at = op.invoked_at + 1_ms;
      if (i < succeeded + rejected) op.completion = Completion::kFail;
      if (i < succeeded) op.completion = Completion::kOk;
    }
  }
  const Throughput throughput(operations, load);
  return throughput.keeps_up(Time{} + 10_s, throughput.baseline({}, Time{} + 10_s).value());
}

TEST(Throughput, IsComparedWithTheOfferedLoad) {
  EXPECT_TRUE(keeps_up_after({100}, {70}));
  EXPECT_TRUE(keeps_up_after({100}, {90, 0, 10}));
  EXPECT_FALSE(keeps_up_after({100}, {89, 0, 11}));
  EXPECT_FALSE(keeps_up_after({100}, {100, 0, 20}));
  EXPECT_TRUE(keeps_up_after({100}, {100, 0, 20}, {.rate_changes = true}));
  EXPECT_TRUE(keeps_up_after({100, 0, 50}, {100, 0, 50}));
}

TEST(Throughput, OfAnIdleWindowShowsNoRecovery) { EXPECT_FALSE(keeps_up_after({100}, {})); }

TEST(Throughput, IncludesOnlyTheUsualRejections) {
  EXPECT_TRUE(keeps_up_after({100, 100}, {88, 112}));
  EXPECT_FALSE(keeps_up_after({100, 100}, {70, 130}));
  EXPECT_FALSE(keeps_up_after({100}, {89, 11}));
}

}  // namespace
}  // namespace seedbed::metrics
