// The workload `commands`, and the assertions of Antithesis's SDKs.
#include "sim/scenario/scenario_reader.h"
#include "sim/servers/checks/phases.h"
#include "sim/servers/node/server_journal.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class TestCommands : public ApplicationTest {
 protected:
  TestCommands() { with(""); }
  void with(const std::string& rest, const std::string& server = "sleep 999") const {
    scenario("groups: [{ name: db, command: " + server + " }]\nduration: 8s\n" +
             "workload: { kind: commands, folder: tests, clients: 3, think: 200ms }\n" +
             kCallsNothing + rest);
  }
  /// Returns a shell command that reports an assertion as an SDK does, truncating its file.
  static std::string report(const std::string& type, const std::string& message,
                            const std::string& fields) {
    return R"(echo '{"antithesis_assert": {"assert_type": ")" + type + R"(", "message": ")" +
           message + "\", " + fields + "}}' >$ANTITHESIS_SDK_LOCAL_OUTPUT\n";
  }
  static constexpr const char* kTrue = R"("hit": true, "must_hit": true, "condition": true)";
  static constexpr const char* kFalse = R"("hit": true, "must_hit": true, "condition": false)";
};

TEST_F(TestCommands, FaultsRecoveryAndAuditCanBeRepeatedInOneRun) {
  command("first_a", "mkdir first");
  command("serial_driver_s", "touch driven");
  command("eventually_e", "set -e; rm driven; echo >>audits; [ $(wc -l <audits) -lt 3 ]");
  Simulation simulation(open_scenario(folder_ / "app.yaml", {{{"settle", "60s"}}}));
  const auto finish_round = [&] {
    while (detail::has_open_phase(simulation) && simulation.step()) continue;
    return server_journal(simulation.world()).tests.commands.at("eventually_e").finished;
  };
  ASSERT_EQ(finish_round(), 1U);
  detail::move_end_of_faults(simulation, simulation.world().now() + 1_s);
  Fault crash;
  crash.info = &faults::kCrash;
  ASSERT_TRUE(simulation.begin_fault(crash));
  ASSERT_EQ(finish_round(), 2U);
  EXPECT_TRUE(simulation.violations().empty());
  EXPECT_EQ(server_journal(simulation.world()).servers[0].starts, 2U);
  detail::move_end_of_faults(simulation, simulation.world().now() + 1_s);
  ASSERT_EQ(finish_round(), 3U);
  ASSERT_EQ(simulation.violations().size(), 1U);
  EXPECT_EQ(simulation.violations()[0].check, "eventually_e");
}

TEST_F(TestCommands, EachKindRunsInItsPhaseAndWithItsPeersOnly) {
  command("first_a", "mkdir $SHARED/first && sleep 1 && mkdir running");
  command("first_b", "mkdir $SHARED/first && sleep 1 && mkdir running");
  command("parallel_driver_p", R"(set -e; [ ! -e running/serial ]; touch running/$$; sleep 0.3
[ $(ls running | wc -l) = 1 ] || touch overlapped; rm running/$$)");
  command("serial_driver_s", R"sh(set -e; [ -z "$(ls running)" ]; touch running/serial; sleep 0.1
rm running/serial; touch serial)sh");
  command("anytime_a", "set -e; [ -d running ]; [ ! -e checked ]; touch anytime");
  command("eventually_e", "set -e; [ -z \"$(ls running)\" ]; touch checked");
  command("finally_f", "ls checked anytime serial overlapped");
  command("helper_h", "exit 1");
  with("chaos: [{ at: 2.1s, stop: db, for: 99s }]");
  EXPECT_THAT(run("--verify"), Ends(0, "finally_f"));
  EXPECT_GE(time_of("db", "sending SIGTERM"), 3);
  EXPECT_GE(time_of("c1", "starting eventually_e"), 9);
}

TEST_F(TestCommands, ANonZeroExitOfAnyKindFailsWithItsOutput) {
  for (const std::string kind : {"first", "parallel_driver", "serial_driver", "singleton_driver",
                                 "anytime", "eventually", "finally"}) {
    std::filesystem::remove_all(folder_ / "tests");
    command("anytime_fine", "true");
    command(kind + "_x", "printf 'the balance is wrong' >&2; exit 3");
    EXPECT_THAT(run(), AllOf(Ends(1, kind + "_x"), Ends(1, "exited with code 3"),
                             Ends(1, "the balance is wrong")));
  }
  command("finally_x", "kill -SEGV $$");
  EXPECT_THAT(run(), Ends(1, "died of SIGSEGV"));
  with("expect: { violates: finally_x }");
  EXPECT_THAT(run(), Ends(0, "as expected"));
}

TEST_F(TestCommands, EventuallyKillsTheDriversAndFinallyWaitsForThem) {
  command("parallel_driver_p", "[ -e once ] || exec touch once; sleep 30 & wait; touch late");
  command("eventually_e", "sleep 40; [ ! -e late ]");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  std::filesystem::remove(folder_ / "tests/eventually_e");
  command("finally_f", "[ -e late ]");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(run("--set workload.timeout=20s"), Ends(1, "did not end within"));
  with("chaos: [{ at: 5s, pause: db, for: 1s }]");
  EXPECT_THAT(run("--set workload.timeout=20s"), Ends(3, "finally_f did not run"));
}

TEST_F(TestCommands, ARunWithoutEvidenceDoesNotPass) {
  command("singleton_driver_s", "sleep 999");
  command("eventually_e", "true");
  EXPECT_THAT(run(), Ends(1, "did not end within `workload.timeout`"));
  EXPECT_THAT(run("--set 'chaos=[{at: 5s, pause: db, for: 1s}]'"), Ends(3, "no driver finished"));
  command("singleton_driver_s", "true");
  command("eventually_e", "sleep 999");
  EXPECT_THAT(run(), Ends(1, "did not end within `workload.timeout`"));
  std::filesystem::remove(folder_ / "tests/eventually_e");
  with("chaos: [{ at: 5s, crash: db, for: 1s }]");
  EXPECT_THAT(run(), Ends(3, "before the first fault"));
}

TEST_F(TestCommands, StateOnTheHostMakesTheVerdictUnknown) {
  command("singleton_driver_s", "echo 1 >>/project/state");
  EXPECT_THAT(run(), Ends(3, "c1 changed /project/state"));
}

TEST_F(TestCommands, AFolderWithAMistakeIsRefused) {
  write("tests/notes.txt", "not a program");
  EXPECT_THAT(call("validate"), Ends(2, "has no test commands"));
  command("eventually_e", "true");
  EXPECT_THAT(call("validate"), Ends(2, "neither a driver nor"));
  write("tests/parallel_driver_p", "true");
  EXPECT_THAT(call("validate"), Ends(2, "is not executable, and does not begin with #!"));
  write("tests/parallel_driver_p", "\xEF\xBB\xBF#!/usr/bin/env python3\r\nprint('ran')\r\n");
  EXPECT_THAT(run("--set workload.operations=1"), Ends(0, "PASS"));
  command("final_check", "false");
  EXPECT_THAT(call("validate"), Ends(2, "'final_check' is a program, so its name must begin"));
}

TEST_F(TestCommands, ARunUsesOneTemplate) {
  command("a/parallel_driver_p", "touch a; [ ! -e b ]");
  command("b/parallel_driver_p", "touch b; [ ! -e a ]");
  command("b/finally_f", "false");
  const Outcome swept = call("sweep", "--seeds 1..8 --set workload.operations=2");
  EXPECT_THAT(swept, Ends(1, "b/finally_f"));
  EXPECT_THAT(swept.out, AllOf(Not(HasSubstr(" 0 passed")), Not(HasSubstr("parallel_driver_p"))));
}

TEST_F(TestCommands, ShrinkKeepsOnlyTheInvocationsThatMatter) {
  command("first_f", "touch ready");
  command("parallel_driver_noise", "true");
  command("parallel_driver_bad", "touch damage");
  command("eventually_e", "cat ready; if [ -e damage ]; then echo damaged; exit 1; fi");
  with("chaos: [{ every: 1s, stop: db, for: 100ms }]", "sh db.sh");
  write("db.sh", "exec sleep 999");
  std::filesystem::create_directory(folder_ / "other");
  const std::string small = folder_ / "other/small.yaml";
  ASSERT_THAT(call("shrink", "--seed 1 -o " + small), Ends(0, "reproduces the failure"));
  const std::string text = slurp(small);
  EXPECT_THAT(text, AllOf(HasSubstr("run: parallel_driver_bad"), Not(HasSubstr("noise")),
                          Not(HasSubstr("stop:"))));
  EXPECT_EQ(text.find("run:"), text.rfind("run:")) << text;
  EXPECT_THAT(seedbed("run " + small).out, HasSubstr("as expected"));
}

TEST_F(TestCommands, APytestSuiteIsADriver) {
  if (shell("/usr/bin/python3 -c 'import pytest'").code != 0) GTEST_SKIP() << "no pytest";
  write("suite/test_shop.py", "import os\ndef test_total(): assert os.environ['TOTAL'] == '3'\n");
  scenario(std::string(kCallsNothing) + R"(
groups: [{ name: db, command: sleep 99 }]
with: { env: { TOTAL: 3 } }
duration: 3s
workload: { kind: commands, command: /usr/bin/python3 -m pytest -q suite })");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(run("--set with.env.TOTAL=4"), Ends(1, "test_shop.py::test_total"));
}

// --- Assertions

TEST_F(TestCommands, AFalseAssertionFailsTheCheckOfItsMessage) {
  const std::string failure =
      report("always", "money is conserved", kFalse + std::string(R"(, "details": {"sum": 9})"));
  // A later start of an SDK must not erase the failure, even in the same turn.
  command("singleton_driver_s", failure + report("always", "money is conserved", kTrue));
  EXPECT_THAT(run(),
              AllOf(Ends(1, "money is conserved"), Ends(1, R"(on c1; its details: {"sum":9})")));
  command("singleton_driver_s", "sleep 5");
  write("db.sh", "sleep 3\n" + report("reachability", "a corrupt page", R"("must_hit": false)") +
                     "exec sleep 99");
  with("", "sh db.sh");
  EXPECT_THAT(run(), Ends(1, "was reached on db"));
  with("expect: { violates: a corrupt page }", "sh db.sh");
  EXPECT_THAT(run(), Ends(0, "as expected"));
}

TEST_F(TestCommands, EveryWayOfWritingAnAssertionIsSeen) {
  write("failure.json",
        "{\n  \"antithesis_assert\": {\n    \"assert_type\": \"always\",\n"
        "    \"message\": \"crash\", \"condition\": false\n  }\n}");
  for (const char* script :
       {"cat /project/failure.json >$ANTITHESIS_OUTPUT_DIR/sdk.jsonl",
        "cd $ANTITHESIS_OUTPUT_DIR; rm sdk.jsonl; cp /project/failure.json own.jsonl",
        "cat /project/failure.json >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; "
        "truncate -s 0 $ANTITHESIS_SDK_LOCAL_OUTPUT"}) {
    command("singleton_driver_s", script);
    EXPECT_THAT(run(), Ends(1, "assertion crash")) << script;
  }
  command("singleton_driver_s", R"(echo '{"antithesis_assert": {' >$ANTITHESIS_SDK_LOCAL_OUTPUT)");
  EXPECT_THAT(run(), Ends(3, "cannot read the output of an SDK"));
}

TEST_F(TestCommands, SometimesIsJudgedOverASweep) {
  command("first_lucky", report("sometimes", "a retry", kTrue));
  command("first_unlucky", report("sometimes", "a retry", kFalse));
  command("singleton_driver_s",
          report("reachability", "optional", R"("hit": false, "must_hit": false)"));
  EXPECT_THAT(call("sweep", "--seeds 1..8"), AllOf(Ends(0, "of 8 runs: a retry"), Ends(0, "PASS")));
  command("first_lucky", report("reachability", "a refund", R"("hit": false, "must_hit": true)"));
  EXPECT_THAT(run(), Ends(0, "a sweep requires one run that satisfies it"));
  const std::string junit = folder_ / "junit.xml";
  EXPECT_THAT(call("sweep", "--seeds 1..8 --junit " + junit),
              AllOf(Ends(1, "no run satisfied the assertion 'a retry'"), Ends(1, "'a refund'")));
  EXPECT_THAT(slurp(junit), HasSubstr("failures=\"2\""));
  for (const std::string part : {"1", "2"}) {
    EXPECT_THAT(
        call("sweep", "--seeds 1..8 --shard " + part + "/2 --out " + folder_ / (part + ".db")),
        Ends(0, "PASS"));
  }
  EXPECT_EQ(
      seedbed("merge " + folder_ / "all.db" + " " + folder_ / "1.db" + " " + folder_ / "2.db").code,
      1);
}

TEST_F(TestCommands, ProgramsCanEndTheWarmUpAndStopTheFaults) {
  write("db.sh", R"(sleep 1; echo '{"antithesis_setup": {"status": "complete"}}' >>$1
exec sleep 999)");
  command("singleton_driver_s", R"(date +%s; sleep 1; "$ANTITHESIS_STOP_FAULTS" 3; sleep 5
echo '{"refund": {"order": 1}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl)");
  scenario(std::string(kCallsNothing) + R"(
with: { warmup: 100s }
groups: [{ name: db, command: sh db.sh /.seedbed/antithesis/sdk.jsonl }]
duration: 110s
workload: { kind: commands, folder: tests }
chaos:
  - { at: 100.5s, isolate: db }
  - { at: 102s, pause: db, for: 1s }
  - { after: logs "refund", crash: db, for: 1s })");
  EXPECT_THAT(run(),
              AllOf(Ends(0, "100.500s isolate db for 50"), Ends(0, "104.0"), Ends(0, "crash db")));
  EXPECT_THAT(log("c1"), HasSubstr("1700000001"));
}

}  // namespace
}  // namespace seedbed::testing
