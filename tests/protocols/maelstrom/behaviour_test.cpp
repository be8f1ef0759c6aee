// What programs may rely on under Maelstrom: its clients, its network and its services. The program
// asserts these properties, so a run fails if one of them is broken.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::maelstrom_behaviour {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::Gt;
using ::testing::HasSubstr;
using ::testing::Lt;

class MaelstromBehaviour : public ::testing::Test {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    std::filesystem::copy(testing::source_dir() + "/tests/protocols/maelstrom/programs/server.py",
                          folder_ / "server.py");
  }

  /// Runs this class of programs/server.py, and keeps the history in `operations_`.
  Result run(const std::string& kind, const std::string& workload, const std::string& variant,
             const std::string& rest = "nodes: 1\nduration: 5s\n") {
    std::ofstream(folder_ / "s.yaml")
        << "protocol: maelstrom\nwith: { command: python3 -S server.py " << kind << " " << variant
        << ", message_limit: 200, open_loop: false }\nworkload: { kind: " << kind << ", "
        << workload << " }\n"
        << rest;
    Simulation simulation(
        std::make_shared<Scenario>(read_scenario_file(folder_ / "s.yaml", {}).scenario.value()));
    simulation.to_end();
    history_ = simulation.world().history();
    operations_ = history_.operations();
    return judge(simulation);
  }
  std::ptrdiff_t count(std::string_view function) const {
    return std::ranges::count(operations_, function, &Operation::function);
  }

  testing::TemporaryFolder folder_;
  History history_;
  std::vector<Operation> operations_;
};

std::string failure_of(const Result& result) {
  if (result.verdict == Verdict::kPass) return "";
  return result.first_violation ? result.first_violation->message : "the verdict is unknown";
}

TEST_F(MaelstromBehaviour, ClientsBeginWhenAllProgramsAreSetUp) {
  const Result result = run("broadcast", "clients: 2, rate: 20/s", "SlowTopology",
                            "nodes: 2\nduration: 3s\ncheck: [no_creation]\n");
  EXPECT_EQ(failure_of(result), "");
  EXPECT_THAT(operations_.at(0).invoked_at, AllOf(Gt(Time{} + 2_s), Lt(Time{} + 2'100_ms)));
}

TEST_F(MaelstromBehaviour, ARestartedProgramGetsNoRequestBeforeItsInitOk) {
  const Result result = run("echo", "clients: 4, rate: 100/s, timeout: 100ms", "SlowInit",
                            "nodes: 1\nduration: 3s\nchaos: [{ at: 1s, crash: n1, for: 50ms }]\n"
                            "progress: off\nabout: A slow start costs requests.\n");
  EXPECT_EQ(failure_of(result), "");
  EXPECT_EQ(operations_.back().completion, Completion::kOk);
}

TEST_F(MaelstromBehaviour, AClientWaitsForItsResponseAndOthersKeepUpTheRate) {
  const Result result = run("g-counter", "clients: 3, rate: 40/s, timeout: 2s", "IgnoresOneClient",
                            "nodes: 1\nduration: 5s\npromise: { recovery: none }\n");
  EXPECT_EQ(failure_of(result), "");
  EXPECT_EQ(std::ranges::count(operations_, NodeId{2}, &Operation::client), 3 + 1);
  EXPECT_THAT(operations_.size(), AllOf(Gt(180U), Lt(225U)));
  EXPECT_THAT(count("add"), AllOf(Gt(45), Lt(90)));  // A third.
}

TEST_F(MaelstromBehaviour, TheResultSaysWhenTheClientsCannotKeepUp) {
  const Result result = run("echo", "clients: 1, rate: 200/s", "Correct",
                            "nodes: 1\nduration: 2s\nnetwork: { latency: 10ms }\n");
  EXPECT_THAT(result.notes, Contains(HasSubstr("the clients reached 25% of the rate")));
}

TEST_F(MaelstromBehaviour, RegistersTakeSmallValuesAndHalfOfTheClientsOnlyRead) {
  const Result result = run("lin-kv", "clients: 4, rate: 60/s", "ChecksRegisters");
  EXPECT_EQ(failure_of(result), "");
  EXPECT_GT(count("cas"), count("write"));
}

TEST_F(MaelstromBehaviour, TheValuesOfAKeyCountFromOneUntilItIsReplaced) {
  const Result result =
      run("txn-rw-register", "clients: 1, rate: 40/s, max_writes_per_key: 5", "ChecksValues");
  EXPECT_EQ(failure_of(result), "");
  EXPECT_GT(operations_.size(), 150U);
}

TEST_F(MaelstromBehaviour, ALogMayReturnOneMessageAtATimeAndListZeroForANewKey) {
  const Result result = run("kafka", "clients: 2, rate: 100/s", "MinimalLog");
  EXPECT_EQ(failure_of(result), "");
  EXPECT_GT(history_.side_requests().at("list_committed_offsets").succeeded, 0U);
}

TEST_F(MaelstromBehaviour, TheFinalPollsBeginAtOffsetZero) {
  const Result result = run("kafka", "clients: 2, rate: 20/s", "SkipsOffsetZero");
  EXPECT_THAT(failure_of(result), HasSubstr("lost-write"));
}

TEST_F(MaelstromBehaviour, AnOccasionalMalformedResponseIsUnknown) {
  const Result result = run("kafka", "clients: 2, rate: 20/s", "NullForAnEmptyPoll");
  EXPECT_EQ(result.verdict, Verdict::kUnknown);
  EXPECT_THAT(result.checks.back().note, HasSubstr("malformed responses to `poll`"));
}

TEST_F(MaelstromBehaviour, AResultOfAnotherTypeFails) {
  const Result result = run("g-counter", "clients: 1, rate: 10/s", "ReadsAString");
  EXPECT_THAT(failure_of(result), HasSubstr("expected an integer as `value`"));
}

TEST_F(MaelstromBehaviour, DuplicatesInABroadcastReadFailOnlyOnRequest) {
  EXPECT_EQ(failure_of(run("broadcast", "clients: 1, rate: 10/s", "ReadsTwice")), "");
  EXPECT_THAT(failure_of(run("broadcast", "clients: 1, rate: 10/s", "ReadsTwice",
                             "nodes: 1\nduration: 5s\ncheck: [no_duplication]\n")),
              HasSubstr("delivered twice"));
}

TEST_F(MaelstromBehaviour, AWeakModelAllowsSeparateReplicasButNotAForgottenWrite) {
  const auto under = [&](const std::string& chaos) {
    return run("txn-rw-register", "clients: 2, rate: 60/s, keys: 3", "Restartable",
               "nodes: 2\nduration: 4s\ncheck: [read-committed]\nchaos: [" + chaos + "]\n");
  };
  EXPECT_EQ(failure_of(under("")), "");
  EXPECT_THAT(failure_of(under("{ at: 1s, crash: all, for: 100ms }")), HasSubstr("were lost"));
}

TEST_F(MaelstromBehaviour, NodesMaySendWritesOneByOneWithoutATypeUnderReadUncommitted) {
  const auto at_level = [&](const std::string& level) {
    return run("txn-rw-register", "clients: 4, rate: 100/s, keys: 1", "ForwardsEachWrite",
               "nodes: 2\nduration: 3s\ncheck: [" + level + "]\n");
  };
  EXPECT_EQ(failure_of(at_level("read-uncommitted")), "");
  EXPECT_THAT(failure_of(at_level("read-committed")), HasSubstr("G1b"));
}

TEST_F(MaelstromBehaviour, AStormEndsWithTheNameOfItsMessages) {
  const Result result = run("echo", "clients: 1, rate: 1/s", "EndlessRumour",
                            "nodes: 2\nduration: 5s\nnetwork: { latency: 0s }\n");
  EXPECT_THAT(failure_of(result), AllOf(HasSubstr("message storm"), HasSubstr("`rumour`")));
}

TEST_F(MaelstromBehaviour, OnlyAWriteThatChangesSeqKvIsABarrier) {
  const std::string rest = "nodes: 2\nduration: 3s\n";
  EXPECT_EQ(failure_of(run("echo", "clients: 1, rate: 10/s", "ChangingBarrier", rest)), "");
  EXPECT_THAT(failure_of(run("echo", "clients: 1, rate: 10/s", "ConstantBarrier", rest)),
              HasSubstr("stale"));
}

TEST_F(MaelstromBehaviour, TheServicesCompareByValueAndLwwKvNeverConverges) {
  const Result result = run("echo", "clients: 1, rate: 1/s", "ChecksServices");
  EXPECT_EQ(failure_of(result), "");
}

}  // namespace
}  // namespace seedbed::maelstrom_behaviour
