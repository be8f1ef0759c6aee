// The keys that `seedbed maelstrom test` needs, which work with every protocol.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tests/scenario/support.h"

namespace seedbed {
namespace {

using namespace testing_scenario;
using ::testing::HasSubstr;

Result result_of_raft(const std::string& lines) {
  const ReadResult scenario = read(raft(lines));
  EXPECT_EQ(lines_of(scenario), "");
  seedbed::Run run(std::make_shared<Scenario>(scenario.scenario.value()));
  run.to_end();
  return judge(run);
}

TEST(FirstNode, RenamesTheServersAndChangesNoEvent) {
  const std::string common =
      "nodes: 3\nduration: 1s\ncheck: [{ name: none, always: not any(role == leader) }]\n";
  const Result one = result_of_raft(common + "chaos: [{ at: 1ms, partition: [[n1], [n2, n3]] }]");
  const Result zero =
      result_of_raft(common + "first_node: n0\nchaos: [{ at: 1ms, partition: [[n0], [n1, n2]] }]");
  EXPECT_EQ(zero.digest, one.digest);
  EXPECT_EQ(one.faults.at(0).detail, "n1 | n2 n3");
  EXPECT_EQ(zero.faults.at(0).detail, "n0 | n1 n2");
  const std::uint32_t leader = one.first_violation.value().nodes.at(0).value;
  EXPECT_THAT(one.first_violation->message, HasSubstr(fmt::format("n{} (", leader)));
  EXPECT_THAT(zero.first_violation.value().message, HasSubstr(fmt::format("n{} (", leader - 1)));
}

TEST(FirstNode, DeterminesWhichNamesExist) {
  EXPECT_THAT(errors_of(raft("nodes: 3\nfirst_node: n0\nchaos: [{ at: 1s, crash: n3 }]")),
              HasSubstr("unknown node 'n3'; the scenario has n0 to n2"));
  EXPECT_THAT(errors_of(raft("nodes: 3\nchaos: [{ at: 1s, crash: n0 }]")),
              HasSubstr("unknown node 'n0'; the scenario has n1 to n3"));
}

TEST(Gap, CountsFromTheEndOfTheFault) {
  const Result result = result_of_raft(
      "nodes: 7\nduration: 1s\nsettle: 1s\n"
      "chaos: [{ from: 50ms, gap: 100ms, partition: minority_third, for: 300ms }]");
  ASSERT_EQ(result.faults.size(), 3U);
  for (std::int64_t i = 0; const FaultRecord& fault : result.faults) {
    EXPECT_EQ(fault.at - Time{}, 50_ms + 400_ms * i++);
    EXPECT_THAT(fault.detail, ::testing::MatchesRegex("(n. ){2}\\|( n.){5}"));
  }
}

TEST(Gap, NeedsAnEndAndNoOtherTrigger) {
  EXPECT_THAT(errors_of(raft("chaos: [{ gap: 1s, crash: n1 }]")), HasSubstr("requires `for`"));
  EXPECT_THAT(errors_of(raft("chaos: [{ gap: 1s, every: 1s, crash: n1, for: 1s }]")),
              HasSubstr("`gap` and `every` are mutually exclusive"));
}

}  // namespace
}  // namespace seedbed
