// The faults that a swarm chooses for servers. cases/everyday_faults tests their effects.
#include <gmock/gmock.h>

#include <set>

#include "sim/explore/swarm.h"
#include "sim/scenario/scenario_reader.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

TEST(EverydayFaults, ASwarmDrawsThemAllAndRemovesNoService) {
  const std::string file = source_dir() + "/tests/servers/cases/everyday_faults/echo.yaml";
  const std::shared_ptr<Scenario> base = open_scenario(file, {});
  std::set<const FaultInfo*> drawn;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto swarmed = open_scenario(file, swarm_settings(*base, seed));
    for (const ChaosEntry& entry : swarmed->chaos) drawn.insert(entry.one_of[0].info);
  }
  for (const FaultInfo* fault : all_faults()) {
    if (fault == &faults::kStall) continue;          // It follows from a pilot run.
    if (fault->name == "rolling_restart") continue;  // It needs a service with several instances.
    if (fault->fields[0].swarm.empty()) continue;    // The scenario must name an action or a file.
    EXPECT_TRUE(!fault->needs_servers || drawn.contains(fault)) << fault->name;
    EXPECT_TRUE(fault->harm == Harm::kNone || !drawn.contains(fault)) << fault->name;
  }
}

}  // namespace
}  // namespace seedbed::testing
