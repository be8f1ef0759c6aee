// Programs as nodes of a run: the example scenarios, copies, and programs that break the rules.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "sim/run/result.h"
#include "sim/run/run.h"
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
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  /// The result of a run with one node that executes this code.
  std::shared_ptr<Scenario> scenario(const std::string& code, const std::string& more = "",
                                     const std::string& kind = "echo") {
    std::ofstream(folder_ / "program.py") << code;
    std::ofstream(folder_ / "s.yaml")
        << "protocol: maelstrom\nwith: { command: python3 program.py, writable: shared }\n"
           "nodes: 1\nduration: 2s\nworkload: { kind: "
        << kind << ", clients: 1, rate: 20/s }\n"
        << more;
    const ReadResult result = read_scenario_file(folder_ / "s.yaml", {});
    for (const ScenarioError& error : result.errors) ADD_FAILURE() << error.text();
    return std::make_shared<Scenario>(result.scenario.value());
  }
  Result result_of(const std::string& code, const std::string& kind = "echo") {
    seedbed::Run run(scenario(code, "", kind));
    run.to_end();
    return judge(run);
  }

  testing::TemporaryFolder folder_;
};

constexpr auto kEcho = R"(
import json, sys
for line in sys.stdin:
    m = json.loads(line)
    b = m["body"]
    reply = {"type": b["type"] + "_ok", "in_reply_to": b["msg_id"]}
    if "echo" in b: reply["echo"] = b["echo"]
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": reply}), flush=True)
)";

TEST_F(Maelstrom, ACopyEndsAsTheOriginal) {
  seedbed::Run run(scenario(kEcho, "chaos: [{ at: 500ms, crash: n1, for: 200ms }]\n"));
  while (run.world().now() < Time{} + 1_s) run.step();
  seedbed::Run copy(run);
  copy.to_end();
  run.to_end();
  EXPECT_GT(judge(run).ok, 10U);
  EXPECT_EQ(copy.world().digest(), run.world().digest());
}

TEST_F(Maelstrom, WhoPrintsSomethingElseIsToldWhich) {
  const Result result = result_of("print('debugging', flush=True)\ninput()\n");
  EXPECT_THAT(what_fails(result), HasSubstr("the program wrote an invalid message"));
  EXPECT_THAT(what_fails(result), HasSubstr("debugging"));
}

TEST_F(Maelstrom, WhatItPrintsIsTextWhateverItIs) {
  const Result result = result_of("import os\nos.write(1, bytes([0xff, 0x61, 0x0a]))\ninput()\n");
  EXPECT_THAT(what_fails(result), HasSubstr("\\xffa"));
}

TEST_F(Maelstrom, WhoEndsIsToldWithItsLastWords) {
  const Result result = result_of("import sys\nsys.exit('no configuration')\n");
  EXPECT_THAT(what_fails(result),
              HasSubstr("the program ended by itself with exit code 1: no configuration"));
}

TEST_F(Maelstrom, WhoNeverAnswersInitIsToldSo) {
  auto slow = scenario("import time\ntime.sleep(1000)\n");
  slow->duration = 20_s;
  seedbed::Run run(slow);
  run.to_end();
  EXPECT_THAT(what_fails(judge(run)), HasSubstr("did not respond to `init` within 10s"));
}

TEST_F(Maelstrom, WhatIsRefusedHasNotTimedOut) {
  std::string busy = kEcho;
  busy.replace(
      busy.find("    if \"echo\""), 0,
      "    if b[\"type\"] != \"init\": reply.update(type=\"error\", code=11, text=\"busy\")\n");
  seedbed::Run run(scenario(busy, "", "lin-kv"));
  run.to_end();
  const Result result = judge(run);
  EXPECT_EQ(result.ok, 0U);
  EXPECT_GT(result.rejected, 20U);
  EXPECT_EQ(result.timed_out, 0U);
}

TEST_F(Maelstrom, ProgramsSeeTheClocksOfTheirNode) {
  const std::string watchful =
      std::string("import time\nahead = time.time() - time.monotonic()\n") + kEcho +
      "    if time.time() - time.monotonic() - ahead > 3000: sys.exit('an hour is gone')\n";
  seedbed::Run run(scenario(watchful, "chaos: [{ at: 1s, clock_jump: n1, by: 1h }]\n"));
  run.to_end();
  const Result result = judge(run);
  EXPECT_THAT(what_fails(result), HasSubstr("an hour is gone"));
  EXPECT_GT(run.world().now(), Time{} + 1_s);
}

TEST_F(Maelstrom, AWrongEchoIsNoticed) {
  std::string wrong = kEcho;
  wrong.replace(wrong.find("= b[\"echo\"]"), 11, "= 7        ");
  EXPECT_THAT(what_fails(result_of(wrong)), StartsWith("echoed: another-answer"));
}

TEST_F(Maelstrom, AnAnswerOfAnotherTypeIsNoticed) {
  std::string wrong = kEcho;
  wrong.replace(wrong.find("b[\"type\"] + \"_ok\""), 17,
                "b[\"type\"].replace(\"echo\", \"reply\") + \"_ok\"");
  EXPECT_THAT(what_fails(result_of(wrong)), HasSubstr("the response to `echo` has the wrong type"));
}

TEST_F(Maelstrom, WhoWritesToNobodyIsToldSo) {
  std::string wrong = kEcho;
  wrong.replace(wrong.find("\"dest\": m[\"src\"]"), 16, "\"dest\": \"c99\"");
  EXPECT_THAT(what_fails(result_of(wrong)), HasSubstr("unknown node c99"));
}

TEST_F(Maelstrom, ALogThatNobodyCanReadFails) {
  std::string silent = kEcho;
  silent.insert(silent.find("    print("),
                "    if b['type'] == 'poll': reply['msgs'] = {}\n"
                "    if b['type'] == 'list_committed_offsets': reply['offsets'] = {}\n"
                "    if b['type'] == 'send': reply['offset'] = b['msg_id']\n");
  EXPECT_THAT(what_fails(result_of(silent, "kafka")), HasSubstr("unseen"));
}

TEST_F(Maelstrom, ATransactionWithoutItsReadsIsNoAnswer) {
  const std::string silent = std::string(kEcho).insert(
      std::string_view(kEcho).find("    print("), "    if \"txn\" in b: reply[\"txn\"] = []\n");
  EXPECT_THAT(what_fails(result_of(silent, "txn-list-append")), HasSubstr("expected the read of"));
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
  EXPECT_THAT(result_of(kEcho).notes, Contains(kReplaysExactly));
  const std::string outside = "open('" + folder_ / "shared" + "', 'w')\n" + kEcho;
  EXPECT_THAT(result_of(outside).notes, Contains(HasSubstr("replay may differ: a program opened")));
}

TEST_F(Maelstrom, ACallThatIsNotSimulatedMakesTheVerdictUnknown) {
  const Result result =
      result_of(std::string("import ctypes\n") + kEcho + "    ctypes.CDLL(None).syscall(240)\n");
  EXPECT_EQ(result.verdict, Verdict::kUnknown) << what_fails(result);
  EXPECT_EQ(result.checks.at(0).note,
            "the program on n1 used the system call mq_open, which is not simulated");
}

TEST_F(Maelstrom, TheWholeStackTraceOfACrashIsShown) {
  EXPECT_THAT(what_fails(result_of("def cause(): raise KeyError(7)\ncause()\n")),
              ::testing::AllOf(HasSubstr("in cause"), HasSubstr("KeyError: 7")));
}

/// Acknowledges each element after a write with O_SYNC. Each one needs a new block in `log`.
constexpr auto kStore = R"(
import json, os, sys
file = os.open("set", os.O_RDWR | os.O_CREAT | os.O_APPEND | os.O_SYNC)
log = os.open("log", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
for line in sys.stdin:
    m = json.loads(line)
    b = m["body"]
    reply = {"type": b["type"] + "_ok", "in_reply_to": b["msg_id"]}
    if b["type"] == "read": reply["value"] = [int(e) for e in open("set").read().split("\n")[:-1]]
    try:
        if b["type"] == "add": os.write(log, bytes(4096)); os.write(file, b"%d\n" % b["element"])
    except OSError as e: reply.update(type="error", code=13); print(e.strerror, file=sys.stderr)
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": reply}), flush=True)
)";

TEST_F(Maelstrom, DiskFaultsApplyToItsFiles) {
  const auto after = [&](const std::string& fault, const std::string& disk = "") {
    seedbed::Run run(scenario(
        kStore, disk + "chaos: [" + fault + "{ at: 1500ms, crash: n1, for: 100ms }]\n", "g-set"));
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
