// Programs as nodes of a run: the example scenarios, copies, and programs that break the rules.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::StartsWith;

std::string what_fails(const Result& result) {
  std::string text;
  for (const CheckResult& check : result.checks) {
    for (const Violation& v : check.violations) text += check.name + ": " + v.message + "\n";
  }
  return text;
}

class MaelstromScenarios : public ::testing::TestWithParam<std::string> {};

TEST_P(MaelstromScenarios, EndAsTheySayAndTheSameAgain) {
  SEEDBED_NEEDS("python3");
  const auto scenario = testing::read(GetParam());
  std::uint64_t digest = 0;
  for (int i = 0; i < 2; ++i) {
    seedbed::Run run(scenario);
    run.to_end();
    const Result result = judge(run);
    EXPECT_TRUE(result.as_expected) << what_fails(result);
    EXPECT_GT(result.ok, 100U);
    if (i == 1) {
      EXPECT_EQ(result.digest, digest);
    }
    digest = result.digest;
  }
}

INSTANTIATE_TEST_SUITE_P(Scenarios, MaelstromScenarios,
                         ::testing::ValuesIn(testing::scenario_files([](const std::string& name) {
                           return name.starts_with("maelstrom/");
                         })),
                         [](const auto& tested) { return testing::test_name(tested.param); });

class Maelstrom : public ::testing::Test {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    std::filesystem::copy(testing::source_dir() + "/tests/protocols/maelstrom/programs/node.py",
                          folder_ / "node.py");
  }

  /// A scenario with one node, which runs this function of programs/node.py.
  std::shared_ptr<Scenario> scenario(const std::string& function, const std::string& more = "",
                                     const std::string& kind = "echo") {
    std::ofstream(folder_ / "s.yaml")
        << "protocol: maelstrom\nwith: { command: python3 -S node.py " << function
        << ", writable: shared }\n"
           "nodes: 1\nduration: 2s\nworkload: { kind: "
        << kind << ", clients: 1, rate: 20/s }\n"
        << more;
    const ReadResult result = read_scenario_file(folder_ / "s.yaml", {});
    for (const ScenarioError& error : result.errors) ADD_FAILURE() << error.text();
    return std::make_shared<Scenario>(result.scenario.value());
  }
  Result result_of(const std::string& function, const std::string& kind = "echo") {
    seedbed::Run run(scenario(function, "", kind));
    run.to_end();
    return judge(run);
  }

  testing::TemporaryFolder folder_;
};

TEST_F(Maelstrom, ACopyEndsAsTheOriginal) {
  seedbed::Run run(scenario("echoes", "chaos: [{ at: 500ms, crash: n1, for: 200ms }]\n"));
  while (run.world().now() < Time{} + 1_s) run.step();
  seedbed::Run copy(run);
  copy.to_end();
  run.to_end();
  EXPECT_GT(judge(run).ok, 10U);
  EXPECT_EQ(copy.world().digest(), run.world().digest());
}

TEST_F(Maelstrom, WhoPrintsSomethingElseIsToldWhich) {
  const Result result = result_of("prints_text");
  EXPECT_THAT(what_fails(result), HasSubstr("the program wrote an invalid message"));
  EXPECT_THAT(what_fails(result), HasSubstr("debugging"));
}

TEST_F(Maelstrom, WhatItPrintsIsTextWhateverItIs) {
  const Result result = result_of("prints_bytes");
  EXPECT_THAT(what_fails(result), HasSubstr("\\xffa"));
}

TEST_F(Maelstrom, WhoEndsIsToldWithItsLastWords) {
  const Result result = result_of("exits");
  EXPECT_THAT(what_fails(result),
              HasSubstr("the program ended by itself with exit code 1: no configuration"));
}

TEST_F(Maelstrom, WhoNeverAnswersInitIsToldSo) {
  auto slow = scenario("sleeps");
  slow->duration = 20_s;
  seedbed::Run run(slow);
  run.to_end();
  EXPECT_THAT(what_fails(judge(run)), HasSubstr("did not respond to `init` within 10s"));
}

TEST_F(Maelstrom, WhatIsRefusedHasNotTimedOut) {
  seedbed::Run run(scenario("is_busy", "", "lin-kv"));
  run.to_end();
  const Result result = judge(run);
  EXPECT_EQ(result.ok, 0U);
  EXPECT_GT(result.rejected, 20U);
  EXPECT_EQ(result.timed_out, 0U);
}

TEST_F(Maelstrom, ProgramsSeeTheClocksOfTheirNode) {
  seedbed::Run run(scenario("watches_the_clocks", "chaos: [{ at: 1s, clock_jump: n1, by: 1h }]\n"));
  run.to_end();
  const Result result = judge(run);
  EXPECT_THAT(what_fails(result), HasSubstr("an hour is gone"));
  EXPECT_GT(run.world().now(), Time{} + 1_s);
}

TEST_F(Maelstrom, AWrongEchoIsNoticed) {
  EXPECT_THAT(what_fails(result_of("echoes_another_value")), StartsWith("echoed: another-answer"));
}

TEST_F(Maelstrom, AnAnswerOfAnotherTypeIsNoticed) {
  EXPECT_THAT(what_fails(result_of("echoes_another_type")),
              HasSubstr("the response to `echo` has the wrong type"));
}

TEST_F(Maelstrom, WhoWritesToNobodyIsToldSo) {
  EXPECT_THAT(what_fails(result_of("responds_to_a_stranger")), HasSubstr("unknown node c99"));
}

TEST_F(Maelstrom, ALogThatNobodyCanReadFails) {
  EXPECT_THAT(what_fails(result_of("hides_its_log", "kafka")), HasSubstr("unseen"));
}

TEST_F(Maelstrom, ATransactionWithoutItsReadsIsNoAnswer) {
  EXPECT_THAT(what_fails(result_of("omits_reads", "txn-list-append")),
              HasSubstr("expected the read of"));
}

/// As `shrink` writes down the last reads.
TEST_F(Maelstrom, OperationsMayBeListedAsLongAsProgramsSettle) {
  const auto reads_at = [](const std::string& time) {
    const std::string text =
        "protocol: maelstrom\nwith: { command: cat }\nduration: 1s\n"
        "workload: { kind: g-set, operations: [{ client: c1, read: nil, at: " +
        time + " }] }\n";
    return read_scenario("listed.yaml", text, {}).errors.empty();
  };
  EXPECT_TRUE(reads_at("11s"));
  EXPECT_FALSE(reads_at("21s"));
}

TEST_F(Maelstrom, TheResultSaysHowFarItCanBeReplayed) {
  EXPECT_THAT(result_of("echoes").notes, Contains(kReplaysExactly));
  const std::string outside = "creates " + folder_ / "shared";
  EXPECT_THAT(result_of(outside).notes, Contains(HasSubstr("replay may differ: a program opened")));
}

TEST_F(Maelstrom, ACallThatIsNotSimulatedMakesTheVerdictUnknown) {
  const Result result = result_of("calls_mq_open");
  EXPECT_EQ(result.verdict, Verdict::kUnknown) << what_fails(result);
  EXPECT_EQ(result.checks.at(0).note,
            "the program on n1 used the system call mq_open, which is not simulated");
}

TEST_F(Maelstrom, TheWholeStackTraceOfACrashIsShown) {
  EXPECT_THAT(what_fails(result_of("raises")),
              ::testing::AllOf(HasSubstr("in raises"), HasSubstr("KeyError: 7")));
}

TEST_F(Maelstrom, DiskFaultsApplyToItsFiles) {
  const auto after = [&](const std::string& fault, const std::string& disk = "") {
    seedbed::Run run(scenario(
        "stores", disk + "chaos: [" + fault + "{ at: 1500ms, crash: n1, for: 100ms }]\n", "g-set"));
    run.to_end();
    return judge(run);
  };
  const Result sound = after("");
  EXPECT_EQ(sound.verdict, Verdict::kPass) << what_fails(sound);
  for (const std::string fault : {"disk_full: n1", "disk_error: n1, chance: 100%"}) {
    const Result result = after("{ at: 500ms, " + fault + ", for: 500ms }, ");
    EXPECT_EQ(result.verdict, Verdict::kPass) << fault << what_fails(result);
    EXPECT_GT(result.info, sound.info + 2) << fault;
  }
  const std::string lies = "{ at: 500ms, sync_lies: n1, for: 1400ms }, ";
  EXPECT_THAT(what_fails(after(lies)), StartsWith("elements"));
  EXPECT_EQ(after(lies, "disk: { writeback: 1ns }\n").verdict, Verdict::kPass);
}

}  // namespace
}  // namespace seedbed
