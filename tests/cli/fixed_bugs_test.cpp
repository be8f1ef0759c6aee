// tests/regressions: every regression scenario that expects a pass must still reach its bug.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

class FixedBugs : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!is_installed("python3")) GTEST_SKIP() << "python3 is not installed";
  }
  void put(const std::string& name, const std::string& text) const {
    const std::filesystem::path path = folder_ / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << text;
  }
  static Outcome script(const std::string& arguments) {
    return shell("SEEDBED='" + binary() + "' tests/regressions/run.py " + arguments);
  }
  Outcome script_in_folder(const std::string& arguments) const {
    return script("--root '" + folder_ / "" + "' " + arguments);
  }
  void expect_dry_run_error(const std::string& message) const {
    const Outcome outcome = script_in_folder("--dry-run");
    EXPECT_EQ(outcome.code, 2);
    EXPECT_THAT(outcome.err, HasSubstr(message));
  }

  TemporaryFolder folder_;
};

TEST_F(FixedBugs, EveryScenarioThatExpectsAPassHasAPatchThatApplies) {
  const Outcome outcome = script("--dry-run");
  EXPECT_EQ(outcome.code, 0) << outcome.err;
}

TEST_F(FixedBugs, TheDryRunRejectsMissingStaleAmbiguousAndOverlappingPatches) {
  const std::string patch = "fails: safe\n@@ a.cpp\n-check();\n+if (!BUG) check();\n";
  put("scenarios/regressions/toy-mutant.yaml", "protocol: toy\nexpect: { violates: safe }\n");
  put("scenarios/regressions/toy-one.yaml", "protocol: toy\n");
  expect_dry_run_error("toy-one: the scenario expects a pass, but tests/regressions has no patch");
  put("tests/regressions/toy-one.patch", patch);
  put("protocols/toy/a.cpp", "verify();\n");
  expect_dry_run_error("contains them 0 times");
  put("protocols/toy/a.cpp", "check();\ncheck();\n");
  expect_dry_run_error("contains them 2 times");
  put("protocols/toy/a.cpp", "check();\n");
  EXPECT_EQ(script_in_folder("--dry-run").code, 0);
  put("tests/regressions/toy-two.patch", patch);
  expect_dry_run_error("toy-two: scenarios/regressions has no such scenario");
  put("scenarios/regressions/toy-two.yaml", "protocol: toy\nexpect: pass\n");
  expect_dry_run_error("both replace line 1 of a.cpp");
}

TEST_F(FixedBugs, AScenarioThatMissesItsBugIsReported) {
  const std::string scenario =
      "protocol: message_queue\nwith: { once: false }\nnodes: 2\nduration: 8s\n"
      "workload: { kind: messages, clients: 1, rate: 20/s, operations: 20 }\n"
      "check: [{ name: once, always: \"all(role != consumer or done <= 20)\" }]\n";
  put("tests/regressions/message_queue-restart.patch", "fails: once\nmutant: replays-deliveries\n");
  put("scenarios/regressions/message_queue-restart.yaml", scenario);
  const Outcome missed = script_in_folder("message_queue-restart");
  EXPECT_EQ(missed.code, 1) << missed.err;
  EXPECT_THAT(missed.out, HasSubstr("the bug fails no check, but must fail once"));

  put("scenarios/regressions/message_queue-restart.yaml",
      scenario + "chaos: [{ at: 4s, crash: n1, for: 1s }]\n");
  const Outcome reached = script_in_folder("message_queue-restart");
  EXPECT_EQ(reached.code, 0) << reached.out << reached.err;
}

class FixedBugsLong : public FixedBugs {};

TEST_F(FixedBugsLong, EveryScenarioFailsOnceItsBugIsBack) {
  const Outcome outcome = script("--work '" + folder_ / "plugins" + "'");
  EXPECT_EQ(outcome.code, 0) << outcome.out << outcome.err;
}

}  // namespace
}  // namespace seedbed::testing
