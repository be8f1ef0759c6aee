// Writes that later writes have replaced count as verified only if the history shows their effect.
#include <gtest/gtest.h>

#include "sim/run/evaluation/write_audit.h"
#include "tests/support/scenarios.h"

namespace seedbed::replaced_writes {
namespace {

metrics::WriteCounts counts_of(const std::string& yaml) {
  const ReadResult read = read_scenario("writes.yaml", "duration: 3s\n" + yaml, {});
  seedbed::Run run(std::make_shared<const Scenario>(read.scenario.value()));
  run.to_end();
  return audit_writes(run);
}

TEST(ReplacedWrites, AreVerifiedByALinearizableHistoryWithFinalReads) {
  const auto counts = counts_of("protocol: raft\nworkload: { kind: kv, clients: 3, rate: 50/s }");
  EXPECT_GT(counts.acknowledged, 30U);
  EXPECT_EQ(counts.unverified + counts.lost, 0U);
}

TEST(ReplacedWrites, StayUnverifiedWithoutAFinalRead) {
  const auto counts = counts_of(R"(protocol: raft
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 1s, client: c1, write: 0, value: 1 }
    - { at: 2s, client: c1, write: 0, value: 2 }
)");
  EXPECT_EQ(counts.unverified, 2U);
}

TEST(ReplacedWrites, StayUnverifiedIfTheHistoryIsNotLinearizable) {
  const auto counts = counts_of(R"(protocol: quorum_store
with: { read_quorum: 1, write_quorum: 1 }
workload: { kind: kv, clients: 3, rate: 50/s, keys: 1, mix: { read: 50%, write: 50% } }
chaos: [{ at: 500ms, cut: [n1, n2], for: 1s }]
)");
  EXPECT_GT(counts.unverified, 30U);
}

}  // namespace
}  // namespace seedbed::replaced_writes
