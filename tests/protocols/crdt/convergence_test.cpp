// `edits_kept` fails only if the devices have had the time to converge.
#include <gtest/gtest.h>

#include "sim/run/run.h"
#include "tests/support/scenarios.h"

namespace seedbed::crdt::convergence {
namespace {

Verdict edits_kept(const std::string& more) {
  const ReadResult read = read_scenario("crdt.yaml", R"(protocol: crdt
nodes: 3
duration: 2s
workload: { kind: counter, clients: 3, rate: 50/s }
check: [edits_kept]
)" + more,
                                        {});
  seedbed::Run run(std::make_shared<const Scenario>(read.scenario.value()));
  run.to_end();
  return judge(run).verdict;
}

TEST(CrdtConvergence, IsUndecidedAfterAShortSettlingPeriod) {
  EXPECT_EQ(edits_kept("settle: 10ms"), Verdict::kUnknown);
  EXPECT_EQ(edits_kept("with: { sync_interval: 1h }"), Verdict::kUnknown);
  EXPECT_EQ(edits_kept("settle: 10s"), Verdict::kPass);
}

TEST(CrdtConvergence, FailsIfEditsNeverArrive) {
  EXPECT_EQ(edits_kept("network: { links: [{ from: n1, to: [n2, n3], loss: 100% }] }"),
            Verdict::kFail);
}

TEST(CrdtConvergence, AWrongDocumentFailsHoweverShortTheRunIs) {
  EXPECT_EQ(edits_kept("settle: 10ms\nvariant: state\nmutant: latest-file-wins"), Verdict::kFail);
}

}  // namespace
}  // namespace seedbed::crdt::convergence
