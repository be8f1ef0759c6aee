// Any run of a swarm can be written down, and every server then sees exactly what it saw before.
#include <gtest/gtest.h>

#include "sim/explore/shrinking/shrink.h"
#include "sim/explore/tiny_worlds.h"
#include "sim/host/scenario_source.h"
#include "sim/run/run.h"
#include "sim/verdict/extension.h"
#include "tests/support/paths.h"
#include "tests/support/registry.h"
#include "tests/support/scenarios.h"
#include "tests/support/soak.h"

namespace seedbed {
namespace {

std::string swarm_file(const Protocol& protocol) {
  return fmt::format("{}/scenarios/{}/swarm.yaml", testing::source_dir(), protocol.name);
}

std::vector<std::uint64_t> digests_before(const std::shared_ptr<const Scenario>& scenario,
                                          Time end) {
  Simulation run(scenario);
  std::vector<std::uint64_t> digests(run.world().servers());
  while (run.step() && run.world().now() < end) {
    const NodeId n = run.world().acting();
    if (n && n.value <= digests.size()) digests[n.value - 1] = run.world().digest(n);
  }
  return digests;
}

void expect_exact(const host::ScenarioSource& source, const Scenario& base, std::uint64_t seed) {
  const auto [draw, read] = source.swarm(base, seed);
  const std::shared_ptr<const Scenario> scenario = read;  // Clang cannot capture a binding.
  const Reproduction drawn{source.options().file, source.tree(draw.settings), seed, nullptr};
  Simulation run(scenario);
  run.to_end();
  // Shrinking prefers a list of operations, but falls back on this form if that does not fail.
  const auto written = write_down(drawn, [&](std::size_t, const auto& make) {
    const bool is_exact = make(0).source.lists->keeps_workload || !scenario->workload;
    return is_exact ? std::optional<std::size_t>(0) : std::nullopt;
  });
  ASSERT_TRUE(written.has_value()) << "seed " << seed;
  const auto again = shrinking::as_written(*written);
  ASSERT_NE(again, nullptr) << "seed " << seed << ":\n" << document_of(*written);
  EXPECT_FALSE(again->adversary.has_value());
  // Written faults get the benefit of fewer doubts, so the audit may extend only the second run.
  const Time end = run.extension().calm > Duration{}
                       ? run.world().now()
                       : std::min(run.world().now(), run.scenario().clients_stop());
  EXPECT_TRUE(digests_before(scenario, end) == digests_before(again, end)) << "seed " << seed;
}

void expect_exact(const Protocol& protocol, std::uint64_t first, std::uint64_t count) {
  const host::ScenarioSource source({.file = swarm_file(protocol)});
  const std::shared_ptr<const Scenario> base = source.read();
  for (std::uint64_t seed = first; seed < first + count; ++seed) {
    expect_exact(source, *base, seed);
    expect_exact(source, *base, detail::kFirstTinySeed + seed % detail::kTinySeeds);
  }
}

bool has_swarm(const Protocol& protocol) {
  return !protocol.real_programs && std::filesystem::exists(swarm_file(protocol));
}

class SwarmWrittenDown : public ::testing::TestWithParam<const Protocol*> {};
SEEDBED_FOR_PROTOCOLS(SwarmWrittenDown, has_swarm(p));

TEST_P(SwarmWrittenDown, IsTheSameRunToEveryServer) {
  expect_exact(*GetParam(), testing::soak_seed(1), testing::seeds(3));
}

}  // namespace
}  // namespace seedbed
