// Plugins whose code misbehaves: every command reports what happened, at which event, on which
// node, and what the node was handling.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "sim/base/sanitizers.h"
#include "tests/cli/command_line.h"
#include "tests/support/paths.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using Json = nlohmann::json;

struct Slip {
  const char* mutant;
  const char* check;
  const char* message;
};

const std::string kHandled = ", while n1 was handling Request ";

constexpr Slip kSlips[] = {
    {"throws", "assert", "threw std::runtime_error: my own mistake"},
    {"throws-a-number", "assert", "threw an object that is not a std::exception"},
    {"exits", "crash", "the process called exit(0)"},
    {"follows-null", "crash", "the process was terminated by SIGSEGV (Segmentation fault)"},
    {"hoards", "memory", "exceeded the memory limit of "},
    {"loops", "timeout", "exceeded the time limit of 300ms"},
};

std::string careless(const std::string& mutant) {
  return "tests/plugin/careless.yaml --plugin '" + careless_plugin() + "' --mutant " + mutant + " ";
}

class Slips : public ::testing::TestWithParam<Slip> {
 protected:
  void SetUp() override {
    if (detail::has_address_sanitizer()) GTEST_SKIP() << "which has its own words for what it sees";
  }
  std::string mutant() const { return GetParam().mutant; }
  bool loops() const { return mutant() == "loops"; }
  std::string patience() const { return loops() ? "--timeout 300ms " : ""; }
};

TEST_P(Slips, AreTheVerdictOfARun) {
  const std::string command = "run " + careless(mutant()) + patience();
  const Outcome o = seedbed(command + "--json");
  EXPECT_EQ(o.code, 1) << o.err;
  const Json json = Json::parse(o.out);
  EXPECT_EQ(json["verdict"], "fail");
  Json found;
  for (const Json& check : json["checks"]) {
    if (check["verdict"] == "fail") found = check;
  }
  ASSERT_EQ(found["name"], GetParam().check) << o.out;
  const Json& violation = found["violations"][0];
  EXPECT_GT(violation["event"], 3);
  EXPECT_EQ(violation["nodes"], Json({"n1"}));
  EXPECT_THAT(violation["message"].get<std::string>(), HasSubstr(GetParam().message));
  EXPECT_THAT(violation["message"].get<std::string>(), HasSubstr(kHandled));

  const Outcome text = seedbed(command);
  EXPECT_EQ(text.code, 1);
  EXPECT_THAT(text.out, HasSubstr("\nFAIL  " + std::string(GetParam().check) + " at "));
  EXPECT_THAT(text.out, HasSubstr("\ndebug:  gdb -q -ex run --args "));
  EXPECT_THAT(text.out,
              HasSubstr(" --break-at " + std::to_string(violation["event"].get<int>()) + "\n"));
}

TEST_P(Slips, AreTheFindingOfASweep) {
  const Outcome o =
      seedbed("sweep " + careless(mutant()) + patience() + "--seeds 1..3 --jobs 1 --json");
  EXPECT_EQ(o.code, 1) << o.err;
  const Json json = Json::parse(o.out);
  EXPECT_EQ(json["fail"], 3);
  ASSERT_EQ(json["failures"].size(), 1U) << o.out;
  const Json& failure = json["failures"][0];
  EXPECT_EQ(failure["check"], GetParam().check);
  EXPECT_EQ(failure["count"], 3);
  EXPECT_THAT(failure["message"].get<std::string>(), HasSubstr(GetParam().message));
  EXPECT_THAT(failure["message"].get<std::string>(), HasSubstr(kHandled));
  EXPECT_THAT(failure["message"].get<std::string>(), ContainsRegex(", at event [0-9]+$"));
  // The replay command produces the same fingerprint.
  const Outcome run = shell(failure["command"].get<std::string>() + " --json " + patience());
  EXPECT_THAT(run.out, HasSubstr(failure["fingerprint"].get<std::string>()));
}

/// The loop is a long test here, because every candidate waits for its timeout.
class ShrunkSlips : public Slips {};

TEST_P(ShrunkSlips, StillFail) {
  TemporaryFolder folder;
  const std::string small = folder / "small.yaml";
  const std::string limit = loops() ? "--runs 2" : "--runs 50";
  const Outcome o = seedbed("shrink " + careless(mutant()) + limit + " -o '" + small + "'");
  EXPECT_EQ(o.code, 0) << o.err;
  const char* message =
      loops() ? "a single event exceeded the time limit of 10s" : GetParam().message;
  EXPECT_THAT(o.err, HasSubstr(std::string(GetParam().check) + ": " + message));
  EXPECT_THAT(o.err, HasSubstr(kHandled));
  // The shrunk scenario names its plugin, so --plugin is not needed.
  const Outcome again = seedbed("run '" + small + "' --quiet " + patience());
  EXPECT_THAT(again.out, HasSubstr(std::string("FAIL  ") + GetParam().check)) << again.err;
}

/// All but the loop, which `verify` waits for twice: see VerifyLong.
class SlipsThatEnd : public Slips {};

TEST_P(SlipsThatEnd, AreToldByVerify) {
  const Outcome o = seedbed("verify " + careless(mutant()) + "--seeds 4..4");
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out, HasSubstr("seed 4: " + std::string(GetParam().check) + " at "));
  EXPECT_THAT(o.out, HasSubstr(GetParam().message));
  EXPECT_THAT(o.out, HasSubstr(kHandled));
  EXPECT_THAT(o.out, HasSubstr("1 of 1 seeds replayed identically"));
}

std::string name_of_slip(const ::testing::TestParamInfo<Slip>& tested) {
  std::string name = tested.param.mutant;
  std::erase(name, '-');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Plugin, Slips, ::testing::ValuesIn(kSlips), name_of_slip);
INSTANTIATE_TEST_SUITE_P(Plugin, ShrunkSlips,
                         ::testing::ValuesIn(std::begin(kSlips), std::end(kSlips) - 1),
                         name_of_slip);
INSTANTIATE_TEST_SUITE_P(PluginLong, ShrunkSlips, ::testing::Values(*std::rbegin(kSlips)),
                         name_of_slip);
INSTANTIATE_TEST_SUITE_P(Plugin, SlipsThatEnd,
                         ::testing::ValuesIn(std::begin(kSlips), std::end(kSlips) - 1),
                         name_of_slip);

TEST(VerifyLong, TellsOfAnEventThatNeverEnds) {
  const Outcome o = seedbed("verify " + careless("loops") + "--seeds 4..4");
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out, HasSubstr("a single event exceeded the time limit of 10s" + kHandled));
}

TEST(StaticVariable, IsFoundByASweep) {
  const Outcome o = seedbed("sweep " + careless("counts") + "--seeds 1..9 --jobs 1 --json");
  EXPECT_EQ(o.code, 1) << o.err;
  const Json json = Json::parse(o.out);
  ASSERT_EQ(json["failures"].size(), 1U) << o.out;
  EXPECT_EQ(json["failures"][0]["check"], "outlives_a_run");
  EXPECT_THAT(json["failures"][0]["message"].get<std::string>(),
              HasSubstr("alone: state leaks between runs, for example through a static variable"));
}

TEST(StaticVariable, IsFoundByVerify) {
  const Outcome o = seedbed("verify " + careless("counts") + "--seeds 4..4");
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out, HasSubstr("after seed 5 in the same process: state leaks between runs"));
  EXPECT_THAT(o.out, HasSubstr("0 of 1 seeds replayed identically"));
}

TEST(StaticVariable, DoesNotMakeASeedFailThatShrinkIsAskedFor) {
  const Outcome o = seedbed("shrink " + careless("counts") + "--seed 4");
  EXPECT_EQ(o.code, 2);
  EXPECT_THAT(o.err, HasSubstr("seed 4 does not fail"));
}

TEST(WellBehaved, PluginsPassEverywhere) {
  const std::string scenario = "tests/plugin/careless.yaml --plugin '" + careless_plugin() + "' ";
  EXPECT_EQ(seedbed("run " + scenario + "--quiet").out, "PASS\n");
  EXPECT_EQ(seedbed("run " + scenario + "--digest").out,
            seedbed("run " + scenario + "--digest --in-process").out);
  EXPECT_EQ(seedbed("sweep " + scenario + "--seeds 1..20").code, 0);
  EXPECT_EQ(seedbed("verify " + scenario + "--seeds 1..3").code, 0);
}

/// A folder with a plugin and a scenario that names it.
class Named : public ::testing::Test {
 protected:
  Named() {
    std::filesystem::copy(careless_plugin(), folder_ / "libmine.so");
    std::ofstream(folder_ / "mine.yaml") << "plugin: ./libmine.so\n"
                                         << slurp(source_dir() + "/tests/plugin/careless.yaml");
  }
  std::string scenario() const { return "'" + folder_ / "mine.yaml" + "' "; }
  TemporaryFolder folder_;
};

TEST_F(Named, APluginIsFoundBesideItsScenario) {
  EXPECT_EQ(seedbed("run " + scenario() + "--quiet").out, "PASS\n");
  EXPECT_EQ(seedbed("validate " + scenario()).code, 0);
  EXPECT_EQ(seedbed("sweep " + scenario() + "--seeds 1..3").code, 0);
  EXPECT_EQ(seedbed("run " + scenario() + "--mutant exits --quiet").code, 1);
  std::filesystem::remove(folder_ / "libmine.so");
  const Outcome o = seedbed("run " + scenario());
  EXPECT_EQ(o.code, 2);
  EXPECT_THAT(o.err, HasSubstr("mine.yaml:1:9: plugin: "));
  EXPECT_THAT(o.err, HasSubstr("libmine.so: cannot open shared object file"));
}

TEST(Unnamed, AProtocolThatIsNotKnownMayBeAPlugins) {
  const Outcome o = seedbed("validate tests/plugin/careless.yaml");
  EXPECT_EQ(o.code, 2);
  EXPECT_THAT(o.err, HasSubstr("load a custom protocol with `plugin: FILE` or --plugin FILE"));
  const std::string plugin = "--plugin '" + careless_plugin() + "'";
  EXPECT_EQ(seedbed("validate tests/plugin/careless.yaml " + plugin).code, 0);
  EXPECT_THAT(seedbed("schema " + plugin).out, HasSubstr("\"careless\""));
  EXPECT_THAT(seedbed("schema").out, Not(HasSubstr("\"careless\"")));
}

TEST(OwnWorkload, ComesWithItsClientsAndChecks) {
  const std::string lock = "tests/plugin/lock.yaml --plugin '" + lock_plugin() + "' ";
  const Json json = Json::parse(seedbed("run " + lock + "--json").out);
  EXPECT_EQ(json["verdict"], "pass");
  EXPECT_GT(json["operations"]["ok"], 100);
  EXPECT_EQ(json["checks"][1]["name"], "mutual_exclusion");
  EXPECT_THAT(seedbed("run " + lock + "--quiet --mutant generous").out,
              HasSubstr("FAIL  mutual_exclusion at "));
  EXPECT_THAT(seedbed("explain locks --plugin '" + lock_plugin() + "'").out,
              HasSubstr("Clients try to get a lock"));
}

TEST(InProcess, TheDebuggerFindsWhatItIsToStopAt) {
  const std::string command = "run " + careless("follows-null");
  if (!detail::has_address_sanitizer()) {
    EXPECT_EQ(seedbed(command + "--in-process").code, 128 + SIGSEGV);
  }
  EXPECT_EQ(seedbed(command + "--break-at 5").code, 128 + SIGTRAP);
}

TEST(Trace, GoesUpToTheEventThatEndedTheProcess) {
  if (detail::has_address_sanitizer()) GTEST_SKIP();
  TemporaryFolder folder;
  const std::string trace = folder / "trace.txt";
  const std::string command = "run " + careless("exits");
  const Json json = Json::parse(seedbed(command + "--json --trace '" + trace + "'").out);
  const std::string last = "#" + std::to_string(json["events"].get<int>()) + "  ";
  EXPECT_THAT(slurp(trace), HasSubstr("\n" + last));
  const std::string printed = seedbed(command + "--digest --trace -").out;
  EXPECT_EQ(printed, slurp(trace)) << "once, though two processes ran it";
}

}  // namespace
}  // namespace seedbed::testing
