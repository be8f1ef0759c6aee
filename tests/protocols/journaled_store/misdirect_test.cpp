// Misdirected writes to a journal, whose flushes leave holes between them.
#include <gtest/gtest.h>

#include "sim/run/run.h"
#include "tests/support/scenarios.h"

namespace seedbed::journaled_store {
namespace {

TEST(MisdirectedWrite, NeverErasesAMarkWithTheZerosOfAHole) {
  const ReadResult read = read_scenario("misdirect.yaml", R"(
protocol: journaled_store
nodes: 1
duration: 2s
rules: true
workload: { kind: kv, clients: 1, operations: [{ at: 1.2s, client: c1, write: 0, value: 1 }] }
chaos:
  - { at: 1.1s, misdirect: n1, chance: 100%, for: 500ms }
  - { at: 1.9s, crash: n1, for: 1ms }
)",
                                        {});
  for (const ScenarioError& error : read.errors) FAIL() << error.text();
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    auto scenario = std::make_shared<Scenario>(read.scenario.value());
    scenario->world.seed = seed;
    seedbed::Run run(scenario);
    run.to_end();
    const Result result = judge(run);
    const auto check =
        std::ranges::find(result.checks, "store_matches_journal", &CheckResult::name);
    ASSERT_NE(check, result.checks.end());
    EXPECT_EQ(check->verdict, Verdict::kPass) << "seed " << seed;
  }
}

}  // namespace
}  // namespace seedbed::journaled_store
