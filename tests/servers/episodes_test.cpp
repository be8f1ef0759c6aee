// The patterns of points, and the pilot run of a service. See also cases/episodes.
#include <gmock/gmock.h>

#include "sim/check/temporal/point_pattern.h"
#include "sim/programs/servers/search/experiments.h"
#include "sim/scenario/scenario_reader.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"

namespace seedbed::testing {
namespace {

using servers::Experiment;
using servers::Pilot;

TEST(PointPatterns, AreAnchoredOnRequest) {
  EXPECT_TRUE(matches_point("sync /data/db", "sync /data/db-wal"));
  EXPECT_FALSE(matches_point("sync /data/db$", "sync /data/db-wal"));
  EXPECT_FALSE(matches_point("^link /a", "unlink /a"));
  EXPECT_FALSE(matches_point("sync /a", "after sync /a"));
  EXPECT_TRUE(matches_point("^after sync /a$", "after sync /a"));
  EXPECT_TRUE(matches_point("^sync /a/t**.db$", "sync /a/tmp_*.db"));
  EXPECT_FALSE(matches_point("^sync /a/**$", "sync /a/b/c"));
}

TEST(Episodes, APauseOutlastsTheTimeoutThatAServiceSets) {
  SEEDBED_NEEDS("python3");
  const auto application =
      open_scenario(source_dir() + "/tests/servers/cases/episodes/timeout.yaml");
  Simulation pilot_run(servers::pilot_scenario(*application));
  const Pilot pilot = servers::run_pilot(pilot_run);
  EXPECT_GT(pilot.timeout, 6_s);
  EXPECT_THAT(
      servers::experiments_of(*application, pilot),
      ::testing::Contains(::testing::Field(&Experiment::fault, "pause beyond the timeouts")));
}

}  // namespace
}  // namespace seedbed::testing
