// Every command that runs a scenario ends with a result, whatever the run does.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <fstream>
#include <nlohmann/json.hpp>

#include "sim/base/sanitizers.h"
#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

std::string reckless_as(const std::string& mutant) {
  return " tests/plugin/reckless.yaml --plugin '" + reckless_plugin() + "' --mutant " + mutant +
         " ";
}

const std::string kStorm = reckless_as("multiplies") + "--set nodes=2 ";

/// A built-in protocol in a run that would take minutes.
const std::string kEndless = " scenarios/raft/chaos.yaml --set duration=20h --set chaos=[] ";

class LimitOfTime : public ::testing::TestWithParam<const char*> {};

TEST_P(LimitOfTime, HoldsForABuiltInProtocol) {
  const Outcome o = seedbed(GetParam() + kEndless + "--timeout 50ms");
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out + o.err, HasSubstr("exceeded the time limit of 50ms"));
}

INSTANTIATE_TEST_SUITE_P(Commands, LimitOfTime,
                         ::testing::Values("run", "run --digest", "why", "trace --from 19h",
                                           "bench --seeds 1", "verify --seeds 1"));

TEST(LimitOfTrials, HoldsForEachOfThem) {
  const std::string paper = "bench scenarios/papers/gossip/rounds-push-100000.yaml --timeout 50ms";
  const Outcome o = seedbed(paper);
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.err, HasSubstr("seed 1: timeout: exceeded the time limit of 50ms"));
}

TEST(LimitOfWallTime, EndsARunThatBlocks) {
  const Outcome o = seedbed("run" + reckless_as("blocks") + "--set nodes=40 --timeout 50ms");
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out, HasSubstr("exceeded the time limit of 50ms"));
}

TEST(MessageStorm, EndsInTheSameEventUnderEveryCommand) {
  const Outcome run = seedbed("run" + kStorm + "--json");
  ASSERT_EQ(run.code, 1) << run.err;
  EXPECT_THAT(run.out, AllOf(HasSubstr("message storm: 13"), HasSubstr("mostly Rumour, such as")));
  // `trace` takes single steps, and `run` takes batches.
  const std::string event = nlohmann::json::parse(run.out)["events"].dump();
  const Outcome trace = seedbed("trace" + kStorm + "--from 10min");
  EXPECT_EQ(trace.code, 1);
  EXPECT_THAT(trace.err, HasSubstr("event " + event + ": message storm: "));
}

/// A tree of calls: it fans out to a million messages for each request, and is not exponential.
constexpr const char* kFanOut = R"(
protocol: services
with: { pool: 1000000, queue: 1000000 }
duration: 3s
workload:
  kind: calls
  rate: 20/s
  services:
    - { service: shop, workers: 1000000, takes: 0s, fan_out: 1000, calls: [index] }
    - { service: index, workers: 1000000, takes: 0s, fan_out: 1000, calls: [disk] }
    - { service: disk, workers: 1000000, takes: 0s }
)";

/// The address sanitizer cannot run under a limit on the address space.
class LimitOfMemory : public ::testing::TestWithParam<const char*> {};

TEST_P(LimitOfMemory, EndsAStormAndNamesItsMessage) {
  const TemporaryFolder folder;
  std::ofstream(folder / "Fan_Out.yaml") << kFanOut;
  const Outcome o = seedbed(GetParam() + (" '" + folder / "Fan_Out.yaml") + "' --memory 100MiB");
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out + o.err,
              AllOf(HasSubstr("exceeded the memory limit of 100 MiB"),
                    HasSubstr("during a message storm: "), HasSubstr("mostly Call")));
}

GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(LimitOfMemory);
INSTANTIATE_TEST_SUITE_P(Commands, LimitOfMemory,
                         ::testing::ValuesIn(detail::has_address_sanitizer()
                                                 ? std::vector<const char*>{}
                                                 : std::vector{"run", "sweep --seeds 1"}));

TEST(PluginAtLoad, ThatEndsTheProcessIsNamed) {
  for (const auto& [deed, message] : {std::pair{"segfault", "crashed with SIGSEGV"},
                                      {"abort", "crashed with SIGABRT"},
                                      {"exit", "called exit"},
                                      {"throw", "no licence"}}) {
    const Outcome o = seedbed("validate tests/plugin/lone.yaml --plugin '" + plugin() + "'",
                              std::string("LONE_AT_LOAD=") + deed);
    EXPECT_EQ(o.code, 2) << deed;
    EXPECT_THAT(o.err, AllOf(HasSubstr(plugin()), HasSubstr(message)));
  }
}

TEST(PluginAtLoad, IsNotLoadedByCompletion) {
  const TemporaryFolder folder;
  std::ofstream(folder / "mine.yaml") << "protocol: raft\nplugin: " << plugin() << "\n";
  const std::string scenario = " '" + folder / "mine.yaml" + "' ";
  ASSERT_THAT(seedbed("validate" + scenario, "LONE_AT_LOAD=exit").err, HasSubstr("called exit"));
  const Outcome o = seedbed("complete run" + scenario + "--mutant app", "LONE_AT_LOAD=exit");
  EXPECT_EQ(o.err, "");
  EXPECT_THAT(o.out, HasSubstr("applies-twice"));
}

TEST(BreakAt, LeavesTheTraceUpToItsEvent) {
  const TemporaryFolder folder;
  const Outcome o =
      seedbed("run scenarios/raft/chaos.yaml --break-at 20 --trace '" + folder / "trace" + "'");
  EXPECT_EQ(o.code, 128 + SIGTRAP);
  EXPECT_THAT(slurp(folder / "trace"), AllOf(HasSubstr("\n#20  "), Not(HasSubstr("\n#21  "))));
}

}  // namespace
}  // namespace seedbed::testing
