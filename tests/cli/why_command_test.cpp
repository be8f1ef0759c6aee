// What `why` prints names the cause of bugs that it was not written for, briefly.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <regex>
#include <sstream>
#include <string>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class WhyCommand : public ::testing::Test {
 protected:
  /// Returns the explanation, which must fit in 40 rows of 80 columns.
  static std::string explain(const std::string& arguments) {
    const Outcome o = seedbed("why " + arguments);
    EXPECT_EQ(o.code, 0) << o.err;
    std::smatch story;
    const std::regex rows(R"(\n *[0-9.]+s +#.*(\n( +\S|[0-9.]+s ).*)*)");
    EXPECT_TRUE(std::regex_search(o.out, story, rows)) << o.out;
    EXPECT_LE(std::ranges::count(o.out, '\n'), 40) << o.out;
    std::istringstream lines(o.out.substr(0, o.out.rfind('\n', o.out.size() - 2)));
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 80U) << line;
    return o.out;
  }
  std::string scenario(const std::string& text) {
    std::ofstream(folder_ / "scenario.yaml") << text;
    return folder_ / "scenario.yaml";
  }
  std::string draft(const std::string& text) {
    const auto plugin = std::filesystem::path(lock_plugin()).replace_filename("libdraft_plugin.so");
    return scenario("protocol: draft\nsettle: 0s\n" + text) + " --plugin '" + plugin.string() + "'";
  }

  TemporaryFolder folder_;
};

TEST_F(WhyCommand, OmitsFieldsThatDoNotBearOnTheViolation) {
  const std::string out = explain("scenarios/regressions/crdt-clears-tombstones-early.yaml");
  EXPECT_THAT(out, Not(HasSubstr("has device")));
  EXPECT_THAT(out, Not(HasSubstr("goes backwards: checksum")));
}

TEST_F(WhyCommand, FollowsAValueToAWriteThatWasReportedAsFailed) {
  const std::string text = explain(draft(R"(
nodes: 2
duration: 500ms
seed: 40
network: { latency: 1ms }
disk: { sync: 1ms }
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 100ms, client: c1, cas: 0, value: 1 }
    - { at: 103ms, client: c2, read: 0 }
)"));
  EXPECT_THAT(text, HasSubstr("c1's cas k0 nil->1 took effect, but was reported as failed"));
  EXPECT_THAT(text, ContainsRegex("slots.0..value nil -> 1.*Conflict.*Retry.*c1#0 mismatch"));
}

TEST_F(WhyCommand, NamesWhatARestartForgot) {
  const std::string text = explain(draft(R"(
nodes: 1
duration: 2s
network: { latency: 2ms }
disk: { sync: 5ms }
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 1s, client: c1, read: 0 }
    - { at: 1.7s, client: c1, write: 0, value: 1 }
chaos:
  - { at: 1.5s, crash: n1, for: 100ms }
)"));
  EXPECT_THAT(text, HasSubstr("`crash n1` at 1.500s, which reset counter 1 -> 0"));
}

TEST_F(WhyCommand, NamesTheFaultAndTheQueueOfARetryStorm) {
  const std::string text = explain(
      "scenarios/services/retry-storm.yaml --set with.retry_budget=100% --set duration=70s -j 1");
  EXPECT_THAT(text, HasSubstr("`cut n1 n2` at 30.000s"));
  EXPECT_THAT(text, HasSubstr("n2's `queue` never drains"));
  EXPECT_THAT(text, Not(ContainsRegex("Call from n1.*Call from n1"))) << "one example is enough";
}

TEST_F(WhyCommand, ShowsTheBroadcastThatAPartitionCutOff) {
  SEEDBED_NEEDS("python3");
  std::filesystem::copy(source_dir() + "/tests/cli/programs/once.py", folder_ / "once.py");
  const std::string text = explain(scenario(R"(
protocol: maelstrom
with: { command: python3 once.py }
nodes: 3
duration: 6s
workload: { kind: broadcast, clients: 3, rate: 10/s }
chaos:
  - { at: 3s, partition: halves, for: 2s }
)"));
  const std::size_t at = text.find("never delivered value ") + 22;
  const std::string value = std::to_string(std::stoi(text.substr(at)));
  EXPECT_THAT(text, ContainsRegex("partition.*is lost: [^\n]*\"message\": ?" + value + "[,}]"));
  EXPECT_THAT(text, HasSubstr("was acknowledged at"));
  EXPECT_THAT(text, Not(HasSubstr("given"))) << "the adapter's line counts are not the value";
}

TEST_F(WhyCommand, ShrinksALongRunUnlessTheUserDeclines) {
  const std::string run =
      "scenarios/tutorial/faults.yaml --mutant acknowledges-early --seed 1 -j 1";
  const std::string text = explain(run);
  EXPECT_THAT(text, StartsWith("Shrunk from"));
  EXPECT_THAT(text, HasSubstr("entry 2 from term 1"));
  EXPECT_THAT(text, ContainsRegex("keep: .* shrink scenarios/tutorial/faults.yaml"));
  EXPECT_THAT(explain(run + " --no-shrink"), StartsWith("leader_completeness"));
  EXPECT_FALSE(nlohmann::json::parse(seedbed("why --json " + run).out).contains("shrunk"));
}

TEST_F(WhyCommand, JsonHasSubjectsLeavesAndStates) {
  const auto json =
      nlohmann::json::parse(seedbed("why --json scenarios/regressions/raft-forgets-vote.yaml").out);
  EXPECT_THAT(json["subjects"]["values"].dump(), HasSubstr(R"({"field":"term","value":"1"})"));
  EXPECT_THAT(json["story"].dump(),
              HasSubstr(R"({"after":"nobody","before":"n2","field":"voted_for"})"));
  EXPECT_EQ(json["story"].back()["mark"], "end");
  EXPECT_EQ(json["story"].back()["message"]["from"], "n3");
  EXPECT_EQ(json["states"][0]["fields"]["role"], "leader");
}

TEST_F(WhyCommand, ShowsTheStepThatALaterOneReveals) {
  const std::string out = explain("tests/cli/testdata/truncates.yaml");
  EXPECT_THAT(out, HasSubstr("goes backwards: last.index"));
  EXPECT_THAT(out, HasSubstr("n1  RequestVote from n2")) << "it sent the last message";
}

TEST_F(WhyCommand, NamesFaultsAsTheScenarioDoes) {
  const std::string out = explain(scenario(R"(
protocol: raft
nodes: 3
duration: 1s
chaos: [{ at: 500ms, fail_permanently: n1 }, { at: 600ms, pause: n2, for: 2s }]
check: [{ name: early, always: not over pause or up == 3 }])") +
                                  " --no-shrink");
  EXPECT_THAT(out, HasSubstr("`fail_permanently n1`"));
  EXPECT_THAT(out, HasSubstr("pause for 400ms (until the end of `duration`)"));
}

}  // namespace
}  // namespace seedbed::testing
