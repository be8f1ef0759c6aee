// What a pilot run learns, and when a run may end early.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/programs/servers/search/pilot.h"
#include "sim/run/result.h"
#include "sim/scenario/scenario_reader.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"

namespace seedbed::testing {
namespace {

std::shared_ptr<Scenario> log_of_changes(const std::vector<Setting>& settings) {
  return open_scenario(source_dir() + "/tests/servers/cases/administration/app.yaml", settings);
}

TEST(Administration, APilotKnowsThePointsOfAssertions) {
  SEEDBED_NEEDS("python3");
  Simulation pilot_run(servers::pilot_scenario(*log_of_changes({})));
  EXPECT_THAT(
      servers::run_pilot(pilot_run).points,
      ::testing::Contains(::testing::Field(&servers::Pilot::Point::name, "assert the log grows")));
}

TEST(Administration, ARunThatEndsEarlyStillWaitsForTheFinalReads) {
  SEEDBED_NEEDS("python3");
  Simulation simulation(log_of_changes({{"chaos", "[{ at: 2s, crash: n1, for: 100ms }]"},
                                        {"with.ends_early", "true"},
                                        {"calm", "1s"},
                                        {"settle", "8s"}}));
  simulation.to_end();
  EXPECT_EQ(judge(simulation).verdict, Verdict::kPass);
  EXPECT_LT(simulation.world().now(), simulation.scenario().final_reads_at() + 2_s);
  EXPECT_LT(simulation.scenario().calm, 5_s) << "`recovery` is 20 s";
}

}  // namespace
}  // namespace seedbed::testing
