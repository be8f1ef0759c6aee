// The phases of the workload `commands`. Its other tests are in cases/commands.
#include <gmock/gmock.h>

#include "sim/programs/servers/audit/phases.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/scenario/scenario_reader.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"

namespace seedbed::testing {
namespace {

TEST(TestCommands, FaultsRecoveryAndAuditCanBeRepeatedInOneRun) {
  SEEDBED_NEEDS("sh");
  Simulation simulation(open_scenario(source_dir() + "/tests/servers/cases/commands/app.yaml",
                                      {{{"workload.folder", "audits"}, {"settle", "60s"}}}));
  const auto finish_round = [&] {
    while (servers::has_open_phase(simulation) && simulation.step()) continue;
    return server_journal(simulation.world()).tests.commands.at("eventually_e").finished;
  };
  ASSERT_EQ(finish_round(), 1U);
  servers::move_end_of_faults(simulation, simulation.world().now() + 1_s);
  Fault crash;
  crash.info = &faults::kCrash;
  ASSERT_TRUE(simulation.begin_fault(crash));
  ASSERT_EQ(finish_round(), 2U);
  EXPECT_TRUE(simulation.violations().empty());
  EXPECT_EQ(server_journal(simulation.world()).servers[0].starts, 2U);
  servers::move_end_of_faults(simulation, simulation.world().now() + 1_s);
  ASSERT_EQ(finish_round(), 3U);
  ASSERT_EQ(simulation.violations().size(), 1U);
  EXPECT_EQ(simulation.violations()[0].check, "eventually_e");
}

}  // namespace
}  // namespace seedbed::testing
