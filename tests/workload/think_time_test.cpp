// The waits of a closed loop.
#include "sim/workload/think_time.h"

#include <gmock/gmock.h>

namespace seedbed {
namespace {

/// Returns when a client's operations begin, in milliseconds, if each takes `latency`.
std::vector<std::int64_t> starts(std::uint32_t burst, Duration latency) {
  WorkloadConfig config;
  config.think = 100_ms, config.burst = burst;
  detail::ThinkTime think_time;
  std::vector<std::int64_t> all;
  for (Time now; all.size() < 7; now += think_time.next(config, now)) {
    all.push_back(now.count() / (1_ms).count());
    now += latency;
  }
  return all;
}

TEST(ThinkTime, FollowsEachOperationWithoutBursts) {
  EXPECT_THAT(starts(1, 5_ms), ::testing::ElementsAre(0, 105, 210, 315, 420, 525, 630));
}

TEST(ThinkTime, BurstsCoincideWhateverTheLatency) {
  EXPECT_THAT(starts(3, 5_ms), ::testing::ElementsAre(0, 5, 10, 300, 305, 310, 600));
  EXPECT_THAT(starts(3, 70_ms), ::testing::ElementsAre(0, 70, 140, 300, 370, 440, 600));
}

}  // namespace
}  // namespace seedbed
