// Tests that the library survives random faults, and that the checks would detect a bug.
#include "sim/public/testing.h"

extern "C" const seedbed::Protocol* seedbed_protocol(unsigned abi);

namespace {

class Relay : public ::testing::Test {
 protected:
  static void SetUpTestSuite() { seedbed::add_protocol(*seedbed_protocol(seedbed::kPluginAbi)); }
};

TEST_F(Relay, SurvivesRandomFaults) { EXPECT_TRUE(seedbed::holds(SCENARIO, {.swarm = true})); }

TEST_F(Relay, DetectsAForgottenVote) {
  EXPECT_TRUE(
      seedbed::catches(SCENARIO, "forgets-vote",
                       {.seeds = {1, 1000}, .budget = std::chrono::minutes(5), .swarm = true}));
}

}  // namespace
