// Values that only a permanently lost server had.
#include <gtest/gtest.h>

#include "sim/run/run.h"
#include "tests/support/scenarios.h"

namespace seedbed::gossip {
namespace {

TEST(LostValues, DoNotKeepAClientFromRetractingNewOnes) {
  const ReadResult read = read_scenario("lost.yaml", R"(
protocol: gossip
nodes: 3
duration: 8s
calm: auto
seed: 7
workload: { kind: broadcast, clients: 2, rate: 40/s, retracts: 10% }
chaos:
  - { at: 0s, partition: [[n1], [n2, n3]], for: 7s }
  - { at: 6s, fail_permanently: n1 }
)",
                                        {});
  for (const ScenarioError& error : read.errors) FAIL() << error.text();
  seedbed::Run run(std::make_shared<const Scenario>(read.scenario.value()));
  run.to_end();
  const Result result = judge(run);
  EXPECT_EQ(result.verdict, Verdict::kPass) << testing::failures(result);
}

}  // namespace
}  // namespace seedbed::gossip
