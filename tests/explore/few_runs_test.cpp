// The searches for expensive runs, tested on simulated protocols, whose runs are quick.
#include <gtest/gtest.h>

#include "sim/explore/shrinking/shrink.h"
#include "sim/explore/why/needed_faults.h"
#include "sim/run/result.h"

namespace seedbed {
namespace {

Reproduction raft_with_chaos(const std::string& rest) {
  Errors errors({"test.yaml"});
  const std::string text =
      "protocol: raft\nworkload: { kind: kv, clients: 4, rate: 20/s }\n" + rest;
  return {"test.yaml", *parse_yaml(text, 0, "", errors), 1, nullptr};
}

TEST(AtMost, CountsCandidatesUpToTheFirstThatFails) {
  std::vector<std::size_t> counts;
  bool ran_out = false;
  const Failing third_fails = [&](std::size_t count, const auto&) {
    counts.push_back(count);
    return count > 2 ? std::optional<std::size_t>(2) : std::nullopt;
  };
  const Failing limited = at_most(5, third_fails, &ran_out);
  EXPECT_EQ(limited(10, {}), 2U);
  EXPECT_FALSE(ran_out);
  EXPECT_EQ(limited(10, {}), std::nullopt);
  EXPECT_TRUE(ran_out);
  EXPECT_EQ(limited(10, {}), std::nullopt);
  EXPECT_EQ(counts, (std::vector<std::size_t>{5, 2}));
}

TEST(ShrinkPrograms, KeepsTheOneFaultThatMattersAndMovesItForward) {
  // The "failure" is any run that has a pause and two clients.
  std::size_t runs = 0;
  const Failing has_a_pause = [&](std::size_t count,
                                  const auto& make) -> std::optional<std::size_t> {
    for (std::size_t i = 0; i < count; ++i) {
      ++runs;
      const auto scenario = make(i).scenario;
      const auto is_pause = [](const ChaosEntry& e) { return e.one_of[0].info == &faults::kPause; };
      if (scenario == nullptr || !scenario->workload || scenario->workload->clients < 2) continue;
      if (std::ranges::any_of(scenario->chaos, is_pause)) return i;
    }
    return std::nullopt;
  };
  const Reproduction start = raft_with_chaos(
      "duration: 60s\nclocks: { drift: 100ppm }\n"
      "chaos: [{ every: 3s, crash: random, for: 1s }, { at: 40100ms, pause: random, for: 1s }]");
  const Reproduction found = shrink_programs(start, at_most(100, has_a_pause), 100, true);
  const auto scenario = scenario_of(found);
  EXPECT_LE(runs, 100U);
  EXPECT_EQ(scenario->chaos.size(), 1U);
  EXPECT_LE(scenario->duration, 4_s);
  EXPECT_EQ(scenario->workload->clients, 2U);
  EXPECT_EQ(found.root.find("clocks"), nullptr);
  EXPECT_EQ(scenario->settle, scenario_of(start)->settle);
}

TEST(NeededFaults, IgnoreAnotherViolationOfTheSameCheck) {
  Simulation run(scenario_of(raft_with_chaos(
      "duration: 20s\nprogress: { within: 3s, from: 1s }\nchaos:\n"
      "  - { at: 2s, pause: n1, for: 100ms }\n  - { at: 4s, crash: all, for: 4s }\n"
      "  - { at: 10s, pause: n2, for: 100ms }\n  - { at: 12s, crash: all, for: 3500ms }\n")));
  run.to_end();
  const Result result = judge(run);
  ASSERT_TRUE(result.first_violation);
  const NeededFaults found = needed_faults(run, *result.first_violation, [](std::size_t) {});
  EXPECT_EQ(found.needed, std::vector<std::size_t>{1});
}

}  // namespace
}  // namespace seedbed
