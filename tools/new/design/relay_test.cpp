// Tests that the design survives random faults in both forms, and that the checks would detect a
// bug.
#include "sim/public/testing.h"

extern "C" const seedbed::Protocol* seedbed_protocol(unsigned abi);

namespace {

class Relay : public ::testing::Test {
 protected:
  static void SetUpTestSuite() { seedbed::add_protocol(*seedbed_protocol(seedbed::kPluginAbi)); }
};

TEST_F(Relay, SurvivesRandomFaults) { EXPECT_TRUE(seedbed::holds(SCENARIO, {.swarm = true})); }

TEST_F(Relay, SurvivesThemOverRaft) {
  EXPECT_TRUE(seedbed::holds(SCENARIO, {.settings = {{"replication", "raft"}}, .swarm = true}));
}

TEST_F(Relay, DetectsARepeatedAppend) {
  EXPECT_TRUE(seedbed::catches(SCENARIO, "no-id", {.seeds = {1, 1000}, .swarm = true}));
}

}  // namespace
