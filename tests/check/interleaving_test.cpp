// The search by values agrees with the judge that tries every matching of reads to writes.
#include "sim/check/orders/interleaving.h"

#include <gtest/gtest.h>

#include "sim/base/rng.h"
#include "sim/check/orders/judges.h"

namespace seedbed::orders {
namespace {

/// Three processes use two keys, each of which has three values.
History history_with_repeated_values(Rng& rng) {
  const auto below = [&](std::uint32_t n) { return static_cast<std::uint32_t>(rng.below(n)); };
  History history{{}, {0, 3}, 6};
  for (std::uint64_t i = 0, size = 2 + below(7); i < size; ++i) {
    Operation op{.process = below(3), .invoked = 2 * i};
    op.key = below(2);
    const std::uint32_t kind = below(5);
    if (kind <= 2) op.reads = op.key * 3 + below(3);
    if (kind >= 2) op.writes = op.key * 3 + below(3);
    op.ok = op.writes == kNone || below(3) > 0;
    if (op.ok) op.returned = op.invoked + 1;
    history.operations.push_back(op);
  }
  return history;
}

TEST(Interleaving, IsFoundExactlyForSequentialHistories) {
  constexpr int kHistories = 20'000;
  Rng rng(1);
  int passes = 0;
  for (int i = 0; i < kHistories; ++i) {
    const History history = history_with_repeated_values(rng);
    const SearchBudget budget;
    Meter meter(budget);
    const Verdict verdict = judge_readings(history, judge_sequential, true, meter).verdict;
    ASSERT_EQ(finds_interleaving(history, meter), verdict == Verdict::kPass) << i;
    passes += verdict == Verdict::kPass ? 1 : 0;
  }
  EXPECT_GT(passes, kHistories / 10);
  EXPECT_LT(passes, kHistories * 9 / 10);
}

}  // namespace
}  // namespace seedbed::orders
