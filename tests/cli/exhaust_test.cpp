// `seedbed exhaust`, and what the other commands make of its counterexamples.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

Outcome exhaust_raft(const std::string& options) {
  return seedbed("exhaust scenarios/raft/small-world.yaml " + options);
}

TEST(ExhaustCommand, SaysWhatAPassCovers) {
  const Outcome o = exhaust_raft("--timeouts 1");
  EXPECT_EQ(o.code, 0) << o.err;
  EXPECT_THAT(o.out, StartsWith("PASS  small-world: no violation within the bounds; actions not "
                                "taken: add_server, "));
  for (const char* part : {"1 timeout, 1 crash", "symmetry of n1, n2, n3", "election_safety",
                           "clocks stand still", "collision"}) {
    EXPECT_THAT(o.out, HasSubstr(part));
  }
  const auto json = nlohmann::json::parse(exhaust_raft("--timeouts 1 --json").out);
  EXPECT_EQ(json["verdict"], "pass");
  EXPECT_EQ(json["end"], "complete");
  EXPECT_EQ(json["bounds"]["losses"], "any");
  EXPECT_EQ(json["unexpanded"], 0);
  EXPECT_TRUE(json["counterexample"].is_null());
}

TEST(ExhaustCommand, IsUndecidedAtEachLimit) {
  for (const auto& [option, limit] :
       {std::pair{"--depth 3", "depth"}, {"--memory 100KiB", "memory"}, {"--budget 1ns", "time"}}) {
    const Outcome o = exhaust_raft(option);
    EXPECT_EQ(o.code, 3) << option << o.err;
    EXPECT_THAT(o.out, StartsWith(fmt::format("UNKNOWN  small-world: stopped by the {} ", limit)));
  }
}

TEST(ExhaustCommand, WritesAScenarioForRunWhyAndReports) {
  const TemporaryFolder folder;
  const std::string file = folder / "bug.yaml";
  const Outcome found = exhaust_raft("--mutant forgets-vote -o " + file);
  EXPECT_EQ(found.code, 1) << found.err;
  EXPECT_THAT(found.out,
              StartsWith("FAIL  small-world: election_safety is violated after 6 steps"));
  const Outcome run = seedbed("run " + file + " --report " + folder / "bug.html");
  EXPECT_EQ(run.code, 0) << run.out << run.err;
  EXPECT_THAT(run.out, HasSubstr("were both elected in term 1"));
  EXPECT_THAT(slurp(folder / "bug.html"), HasSubstr("RequestVoteReply"));
  const Outcome why = seedbed("why " + file);
  EXPECT_EQ(why.code, 0) << why.err;
  EXPECT_THAT(why.out, HasSubstr("crash"));

  // Without the bug, the second vote is refused, so the schedule cannot be followed to its end.
  const Outcome fixed = shell(fmt::format("grep -v '^mutant\\|^expect' {0} > {0}.fixed", file));
  ASSERT_EQ(fixed.code, 0);
  const Outcome replay = seedbed("run " + file + ".fixed");
  EXPECT_EQ(replay.code, 3) << replay.out;
  EXPECT_THAT(replay.out, HasSubstr("could not be taken"));
}

TEST(ExhaustCommand, NamesTheCauseOfBadInput) {
  const std::pair<const char*, const char*> cases[] = {
      {"scenarios/raft/small-world.yaml --crashes many", "expected a number or `any`, got 'many'"},
      {"scenarios/raft/small-world.yaml --duplicates any --losses 1", "requires `losses: any`"},
      {"scenarios/raft/small-world.yaml --set nodes=17", "at most 16 servers and clients, got 17"},
      {"scenarios/raft/small-world.yaml --set network.order=fifo --duplicates 1", "ordered links"},
      {"scenarios/cache/swarm.yaml", "because its entries and leases expire"},
      {"scenarios/hotstuff/swarm.yaml", "quorum_store"},
      {"scenarios/raft/small-world.yaml --set rules=true", "in an invariant has no identity"},
      {"scenarios/raft/chaos.yaml", "needs a bounded workload"}};
  for (const auto& [arguments, message] : cases) {
    const Outcome o = seedbed(std::string("exhaust ") + arguments);
    EXPECT_EQ(o.code, 2) << arguments;
    EXPECT_THAT(o.err, HasSubstr(message));
  }
}

TEST(ScheduleKey, NamesTheCauseOfBadInput) {
  const std::pair<const char*, const char*> cases[] = {
      {"schedule: [{ deliver: RequestVote, to: n2 }]", "from"},
      {"schedule: [{ sync: n1, crash: n1 }]", "sync"},
      {"schedule: [{ sync: n1, to: n2 }]", "this step has no receiver"},
      {"schedule: [{ fire: Tick, node: leader }]", "expected a single node"},
      {"schedule: []\nchaos: [{ at: 1s, crash: n1 }]", "cannot be combined with `schedule`"}};
  const TemporaryFolder folder;
  for (const auto& [keys, message] : cases) {
    std::ofstream(folder / "bad.yaml") << "protocol: raft\nnodes: 3\n" << keys << "\n";
    const Outcome o = seedbed("validate " + folder / "bad.yaml");
    EXPECT_EQ(o.code, 2) << keys;
    EXPECT_THAT(o.out + o.err, HasSubstr(message));
  }
}

TEST(ExhaustPlugin, ExploresOneWithAnIdentity) {
  const Outcome o = seedbed("exhaust tests/plugin/caspaxos-small-world.yaml --plugin '" +
                            built("libcaspaxos_example.so") + "'");
  EXPECT_EQ(o.code, 0) << o.out << o.err;
  EXPECT_THAT(o.out, HasSubstr("one_value_per_ballot, assert, linearizable"));
}

TEST(ExhaustPlugin, SaysWhatOneWithoutAnIdentityNeeds) {
  const Outcome o = seedbed("exhaust tests/plugin/raft_counter.yaml --operations 1 --plugin '" +
                            built("libraft_counter_example.so") + "'");
  EXPECT_EQ(o.code, 2);
  EXPECT_THAT(o.err, HasSubstr("SEEDBED_IDENTITY(N)"));
}

}  // namespace
}  // namespace seedbed::testing
