// The exhaustive search on the built-in protocols, in their scenarios small-world.yaml.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <ostream>

#include "sim/explore/exhaust/exhaust.h"
#include "sim/public/testing.h"
#include "tests/support/scenarios.h"

namespace seedbed {
namespace small_worlds {
namespace {

struct SmallWorld {
  std::string protocol;
  std::vector<Setting> settings = {};
  std::string mutant = {};
  std::string violates = {};
  std::size_t steps = 0;  // Of the shortest schedule that violates it.

  std::string file() const {
    return testing::source_dir() + "/scenarios/" + protocol + "/small-world.yaml";
  }
  Scenario read() const { return *open_scenario(file(), settings); }
  Scenario read_mutant() const {
    Scenario scenario = read();
    scenario.mutant = mutant;
    return scenario;
  }
  friend void PrintTo(const SmallWorld& world, std::ostream* out) { *out << world.protocol; }
};

std::string name_of_world(const ::testing::TestParamInfo<SmallWorld>& info) {
  const SmallWorld& world = info.param;
  return testing::test_name(world.protocol + (world.mutant.empty() ? "" : "_" + world.mutant));
}

Setting timeouts(int count) { return {"exhaust.timeouts", std::to_string(count)}; }
Setting crashes(int count) { return {"exhaust.crashes", std::to_string(count)}; }
Setting duplicates(int count) { return {"exhaust.duplicates", std::to_string(count)}; }

ExhaustLimits at_most_states(std::uint64_t most) {
  return {.goes_on = [most](const ExhaustProgress& p) { return p.states <= most; }};
}

/// The results with both reductions, without symmetry, without partial order, and with neither.
std::vector<ExhaustResult> with_each_reduction(Scenario scenario, const ExhaustLimits& limits) {
  std::vector<ExhaustResult> results;
  for (const bool partial_order : {true, false}) {
    for (const bool symmetry : {true, false}) {
      scenario.exhaust.partial_order = partial_order;
      scenario.exhaust.symmetry = symmetry;
      results.push_back(exhaust(scenario, limits));
    }
  }
  return results;
}

/// The shipped worlds with smaller bounds, so that they finish quickly without any reduction.
std::vector<SmallWorld> tiny_worlds() {
  return {{"simple_paxos", {timeouts(1), {"nodes", "2"}, {"rules", "true"}}},
          {"synod", {}},
          {"paxos", {{"nodes", "2"}, crashes(1)}},
          {"raft", {timeouts(1), {"exhaust.slow_syncs", "1"}}},
          {"vr", {timeouts(0)}},
          {"replication", {timeouts(0)}},
          {"quorum_store",
           {{"workload.operations",
             "[{ at: 1s, client: c1, write: 0, value: 1 },"
             " { at: 1s, client: c2, read: 0 }]"}}},
          {"two_phase_commit", {duplicates(0)}},
          {"three_phase_commit", {timeouts(2)}},
          {"saga", {timeouts(2)}}};
}

class TinyWorld : public ::testing::TestWithParam<SmallWorld> {};
INSTANTIATE_TEST_SUITE_P(Exhaust, TinyWorld, ::testing::ValuesIn(tiny_worlds()), name_of_world);

TEST_P(TinyWorld, PassesWithAndWithoutEachReduction) {
  const auto results = with_each_reduction(GetParam().read(), {.audits = 20});
  for (const ExhaustResult& result : results) {
    EXPECT_EQ(result.verdict, Verdict::kPass);
    EXPECT_EQ(result.checked, results.back().checked);
    EXPECT_LE(result.progress.states, results.back().progress.states);
  }
  EXPECT_GT(results.back().checked.size(), 2U);
}

// The audit throws if a real run departs from what the search cached for a state with its identity.
TEST_P(TinyWorld, MergedStatesBehaveAlike) {
  EXPECT_EQ(exhaust(GetParam().read(), {.audits = 1000}).audits, 1000U);
}

std::vector<SmallWorld> shipped_worlds() {
  std::vector<SmallWorld> worlds = tiny_worlds();
  for (SmallWorld& world : worlds) world.settings.clear();
  return worlds;
}

class ShippedWorldLong : public ::testing::TestWithParam<SmallWorld> {};
INSTANTIATE_TEST_SUITE_P(Exhaust, ShippedWorldLong, ::testing::ValuesIn(shipped_worlds()),
                         name_of_world);

TEST_P(ShippedWorldLong, PassesWithAndWithoutEachReduction) {
  const auto results = with_each_reduction(GetParam().read(), at_most_states(5'000'000));
  EXPECT_EQ(results.front().verdict, Verdict::kPass);
  for (const ExhaustResult& result : results) {
    if (result.end != ExhaustEnd::kTime) {
      EXPECT_EQ(result.verdict, Verdict::kPass);
    }
  }
}

std::vector<SmallWorld> commit_mutants() {
  const auto writes = [](const std::string& txn) {
    return Setting{"workload.operations[0].txn", '"' + txn + '"'};
  };
  const Setting two = writes("[[:append 0 1] [:append 1 1]]");
  const Setting three = writes("[[:append 0 1] [:append 1 1] [:append 2 1]]");
  const std::string commit = "two_phase_commit";
  return {
      {commit, {}, "reader-aborts", "agreement", 17},
      {commit, {duplicates(0)}, "votes-unforced", "unanimity", 12},
      {commit, {duplicates(0)}, "presumes-commit", "agreement", 12},
      {commit, {duplicates(0)}, "commits-on-timeout", "unanimity", 9},
      {commit, {duplicates(0)}, "releases-early", "locks_held", 9},
      {commit, {two, timeouts(2), crashes(0), duplicates(0)}, "forgets-decision", "agreement", 15},
      {commit,
       {three, {"nodes", "4"}, crashes(0), duplicates(0)},
       "counts-majority",
       "unanimity",
       14},
      {"three_phase_commit", {}, "votes-unforced", "unanimity", 16},
      {"three_phase_commit", {}, "releases-early", "locks_held", 9},
      {"three_phase_commit", {}, "counts-half", "unanimity", 14}};
}

std::vector<SmallWorld> saga_mutants() {
  const Setting two_sagas = {"workload.operations",
                             "[{ at: 1s, client: c1, start: 0, value: 1, refuse: 3 },"
                             " { at: 2s, client: c1, start: 0, value: 2 }]"};
  const Setting locks = {"with.semantic_locks", "true"};
  return {{"saga", {}, "compensation-not-idempotent", "exactly_once", 7},
          {"saga", {}, "retries-without-key", "exactly_once", 6},
          {"saga", {}, "compensates-at-once", "reverse_order", 6},
          {"saga", {}, "compensates-before-step", "completed_or_compensated", 8},
          {"saga", {}, "forgets-place", "no_orphan", 2},
          {"saga",
           {{"variant", "choreographed"}, timeouts(0)},
           "dual-write",
           "completed_or_compensated",
           5},
          {"saga", {two_sagas, timeouts(0), crashes(0)}, "restores-old-value", "isolation", 10},
          {"saga", {two_sagas, timeouts(0), crashes(0), locks}, "ignores-locks", "isolation", 10}};
}

std::vector<SmallWorld> consensus_mutants() {
  const Setting elections = {"exhaust.timers", "[ElectionTimeout]"};
  const Setting pair = {"nodes", "2"};
  return {
      {"simple_paxos", {crashes(1), timeouts(1)}, "forgets-promise", "promises_kept", 2},
      {"simple_paxos", {}, "accepts-anything", "promises_kept", 5},
      {"simple_paxos", {}, "ignores-accepted", "agreement", 10},
      {"simple_paxos", {}, "proposes-nothing", "validity", 5},
      {"simple_paxos", {pair}, "half-is-enough", "learned_is_chosen", 1},
      {"simple_paxos", {pair}, "tries-once", "all_learn", 2},
      {"synod", {}, "small-quorum", "chosen_by_a_quorum", 5},
      {"synod", {{"with.fast", "true"}, timeouts(0)}, "small-fast-quorum", "chosen_by_a_quorum", 3},
      {"paxos", {}, "small-quorums", "chosen_by_a_quorum", 13},
      {"paxos", {timeouts(2), elections}, "accepts-below-promise", "promises_kept", 15},
      {"paxos", {crashes(1), elections, pair}, "forgets-promise", "promises_kept", 4},
      {"raft", {}, "votes-twice", "election_safety", 6},
      {"raft", {}, "forgets-vote", "election_safety", 6},
      {"raft", {}, "acknowledges-early", "leader_completeness", 6},
      {"raft", {timeouts(3), crashes(0), elections}, "counts-old-votes", "election_safety", 7},
      {"raft",
       {{"nodes", "4"}, crashes(0), duplicates(2), {"exhaust.symmetry", "false"}},
       "counts-votes-twice",
       "election_safety",
       8},
      {"vr", {}, "commits-early", "committed_by_a_majority", 18}};
}

std::vector<SmallWorld> mutant_worlds() {
  std::vector<SmallWorld> all = consensus_mutants();
  for (const auto& more : {commit_mutants(), saga_mutants()}) {
    all.insert(all.end(), more.begin(), more.end());
  }
  return all;
}

void expect_shortest_violation(const SmallWorld& world, const ExhaustResult& result) {
  ASSERT_EQ(result.verdict, Verdict::kFail);
  EXPECT_EQ(result.violation.value().check, world.violates);
  EXPECT_EQ(result.steps.size() - 1, world.steps);
}

class MutantWorld : public ::testing::TestWithParam<SmallWorld> {};
INSTANTIATE_TEST_SUITE_P(Exhaust, MutantWorld, ::testing::ValuesIn(mutant_worlds()), name_of_world);

// The assertion also reads and runs the counterexample's scenario file.
TEST_P(MutantWorld, FailsAfterItsShortestSchedule) {
  const SmallWorld& world = GetParam();
  const auto caught = catches_in_some_order(world.file(), world.mutant, {world.settings});
  EXPECT_TRUE(caught);
  EXPECT_THAT(caught.message(), ::testing::HasSubstr(fmt::format("{} is violated after {} step",
                                                                 world.violates, world.steps)));
}

class MutantWorldLong : public MutantWorld {};
INSTANTIATE_TEST_SUITE_P(Exhaust, MutantWorldLong, ::testing::ValuesIn(mutant_worlds()),
                         name_of_world);

TEST_P(MutantWorldLong, FailsAlikeWithAndWithoutEachReduction) {
  for (const ExhaustResult& result : with_each_reduction(GetParam().read_mutant(), {})) {
    expect_shortest_violation(GetParam(), result);
  }
}

TEST_P(MutantWorldLong, PassesAtThatDepthWithoutTheMutant) {
  const auto depth = static_cast<std::uint32_t>(GetParam().steps);
  const ExhaustResult result = exhaust(GetParam().read(), {.depth = depth});
  EXPECT_THAT(result.end, ::testing::AnyOf(ExhaustEnd::kComplete, ExhaustEnd::kDepth));
}

TEST(SmallWorlds, ReductionsKeepTheShortestSchedule) {
  const SmallWorld world{"raft", {}, "forgets-vote", "election_safety", 6};
  for (const ExhaustResult& result : with_each_reduction(world.read_mutant(), {})) {
    expect_shortest_violation(world, result);
  }
}

// Its smallest cluster is too large for a search without reductions.
TEST(SmallWorlds, PbftPassesAndItsMergedStatesBehaveAlike) {
  const ExhaustResult result = exhaust(SmallWorld{"pbft"}.read(), {.audits = 1000});
  EXPECT_EQ(result.verdict, Verdict::kPass);
  EXPECT_EQ(result.audits, 1000U);
}

TEST(SmallWorlds, QuorumReadsWithoutWriteBackAreNotLinearizable) {
  const std::string file = testing::source_dir() + "/scenarios/quorum_store/read-inversion.yaml";
  expect_shortest_violation({"quorum_store", {}, "", "linearizable", 16},
                            exhaust(*open_scenario(file), {}));
}

TEST(SmallWorlds, TheAssertionFailsUnlessTheSearchIsComplete) {
  const std::string file = SmallWorld{"synod"}.file();
  EXPECT_TRUE(holds_in_every_order(file));
  EXPECT_FALSE(holds_in_every_order(file, {.memory = 1}));
  EXPECT_FALSE(holds_in_every_order(file, {{{"mutant", "small-quorum"}}}));
  EXPECT_FALSE(catches_in_some_order(file, "forgets-promise"));
}

}  // namespace
}  // namespace small_worlds
}  // namespace seedbed
