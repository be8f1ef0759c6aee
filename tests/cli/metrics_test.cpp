// How comparisons, the terminal and HTML reports present the metrics of sim/workload/metrics.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing::shown_metrics {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

const std::string kThreeNodes =
    "scenarios/compare/reads.yaml --set 'compare={}' --set nodes=3 --set settle=1s ";

nlohmann::json median_named(const nlohmann::json& row, const std::string& name) {
  for (const auto& median : row["medians"]) {
    if (median["name"] == name) return median;
  }
  return {};
}

TEST(CommonYardstick, TheSameStallCostsAFastAndASlowRowTheSameAvailability) {
  const auto availabilities = [](const std::string& stall) {
    const Outcome o =
        seedbed("bench " + kThreeNodes +
                "--json --seeds 1..1 --vary network.latency=1ms,40ms --set duration=13s "
                "--set with.election_timeout=2s..2500ms --set workload.timeout=5s "
                "--set workload.rate=100/s --set 'chaos=[{ at: 8s, pause: all, for: " +
                stall + " }]'");
    const auto rows = nlohmann::json::parse(o.out)["results"];
    EXPECT_EQ(rows[0]["outage_threshold_ms"], rows[1]["outage_threshold_ms"]);
    return std::pair(median_named(rows[0], "availability")["median"].get<double>(),
                     median_named(rows[1], "availability")["median"].get<double>());
  };
  EXPECT_EQ(availabilities("400ms"), std::pair(100.0, 100.0));
  const auto [fast, slow] = availabilities("1500ms");
  EXPECT_LT(fast, 90);
  EXPECT_NEAR(fast, slow, 3);
}

TEST(ShownCapacity, IsALowerBoundUnlessTheServerWasSaturated) {
  const std::string command =
      "bench " + kThreeNodes +
      "--seeds 1..1 --set nodes=1 --set duration=4s --set 'chaos=[]' --set disk.sync=0ms "
      "--set workload.arrivals=even --set workload.timeout=20s --set workload.retry=20s "
      "--set 'workload.rate={ from: 100/s, to: 400/s, over: 4s, steps: 4 }' "
      "--vary cpu.per_message=100us,4ms";
  const auto rows = nlohmann::json::parse(seedbed(command + " --json").out)["results"];
  const auto idle = median_named(rows[0], "capacity");
  const auto saturated = median_named(rows[1], "capacity");
  EXPECT_EQ(idle["at_least"], true);
  EXPECT_EQ(saturated["at_least"], false);
  EXPECT_NEAR(saturated["median"].get<double>(), 200, 5) << "the last step below 1 / 4 ms";
  EXPECT_THAT(seedbed(command).out, ::testing::ContainsRegex("at least (400|39.)/s"));
}

TEST(RejectedOperations, AreNotShownAsFailures) {
  const TemporaryFolder folder;
  const Outcome o = seedbed("run " + kThreeNodes +
                            "--set duration=2s --set 'chaos=[]' "
                            "--set 'workload.mix={ write: 50%, cas: 50% }' --report '" +
                            (folder / "run.html") + "'");
  EXPECT_THAT(o.out, ::testing::ContainsRegex(
                         "ok, [1-9][0-9]+ rejected, 0 unavailable, 0 unknown \\(0 timed out\\)"));
  const std::string page = slurp(folder / "run.html");
  EXPECT_THAT(page, HasSubstr(R"("outcome":"succeeded")"));
  EXPECT_THAT(page, Not(HasSubstr(R"("completion":"fail")")));
}

}  // namespace
}  // namespace seedbed::testing::shown_metrics
