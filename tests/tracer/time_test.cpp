// Programs that wait without blocking: they read the clock in a loop, or spin on another thread.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/temporary_folder.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

using ::testing::ElementsAre;
using testing::NodeDriver;

class BusyWaits : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  testing::TemporaryFolder folder_;
};

TEST_F(BusyWaits, ReadingTheClockTakesTheWorldsTime) {
  NodeDriver driver;
  const NodeDriver::Lines lines = driver.probe("busy_waits", {"read_the_clock"});
  ASSERT_EQ(lines.size(), 1U);
  EXPECT_GT(driver.now.time, 47 * os::kMillisecond);
  EXPECT_LT(std::stoll(lines[0]) - driver.now.time, 3 * os::kMillisecond);
}

TEST_F(BusyWaits, OtherThreadsWakeUpMeanwhile) {
  EXPECT_THAT(NodeDriver().probe("busy_waits", {"wait_for_a_timer"}), ElementsAre("True"));
}

TEST_F(BusyWaits, ASpinEndsWhenItsSleeperWakesUpAndReplays) {
  SEEDBED_NEEDS("cc");
  const std::string spinner = testing::compile_probe("spin", folder_);
  for (const char* release : {"thread", "signal"}) {
    NodeDriver first, second;
    const NodeDriver::Lines lines = first.run({spinner, release});
    EXPECT_THAT(lines, ElementsAre(::testing::StartsWith("released after 20 ms")));
    EXPECT_EQ(second.run({spinner, release}), lines);
    EXPECT_EQ(first.node.nondeterminism(), "");
  }
}

TEST_F(BusyWaits, ASpinThatKeepsTakingALockLetsOthersHaveIt) {
  SEEDBED_NEEDS("cc");
  EXPECT_THAT(NodeDriver().run({testing::compile_probe("spin", folder_), "lock"}),
              ElementsAre(::testing::StartsWith("released after 20 ms")));
}

TEST_F(BusyWaits, ASpinThatCountsEndsButMayNotReplay) {
  SEEDBED_NEEDS("cc");
  NodeDriver driver;
  EXPECT_THAT(driver.run({testing::compile_probe("spin", folder_), "count"}),
              ElementsAre(::testing::StartsWith("released")));
  EXPECT_THAT(driver.node.nondeterminism(), ::testing::HasSubstr("seemed to spin"));
}

TEST_F(BusyWaits, ALongComputationIsNotTakenForASpin) {
  NodeDriver driver;
  EXPECT_THAT(driver.probe("busy_waits", {"compute"}), ElementsAre("True"));
  EXPECT_EQ(driver.node.nondeterminism(), "");
}

}  // namespace
}  // namespace seedbed::tracer
