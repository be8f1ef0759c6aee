// The checks that apply only to real servers, with the server in testdata/troubled.py.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"
#include "tests/cli/command_line.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class TroubledServers : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  static std::string file(const std::string& name) {
    return testing::source_dir() + "/tests/servers/testdata/" + name;
  }
  static Simulation start(const std::vector<Setting>& settings) {
    const ReadResult read = read_scenario_file(file("troubled.yaml"), settings);
    for (const ScenarioError& error : read.errors) ADD_FAILURE() << error.text();
    return Simulation(std::make_shared<Scenario>(read.scenario.value()));
  }
  static Result run(const std::vector<Setting>& settings) {
    Simulation simulation = start(settings);
    simulation.to_end();
    return judge(simulation);
  }
  /// Returns "VERDICT: " and the check's message, or "not checked".
  static std::string outcome(const Result& result, std::string_view name) {
    const auto check = std::ranges::find(result.checks, name, &CheckResult::name);
    if (check == result.checks.end()) return "not checked";
    return fmt::format("{}: {}", name_of(check->verdict),
                       check->violations.empty() ? check->note : check->violations[0].message);
  }
  /// Returns a command that runs this shell script, in which `serve` starts the server.
  Setting script(const std::string& text) {
    std::ofstream(folder_ / "start.sh") << "serve() { python3 -S " << file("troubled.py") << "; }\n"
                                        << text << "\n";
    return {"with.command", "sh " + folder_ / "start.sh"};
  }
  static Setting trouble(const std::string& name) { return {"with.env.TROUBLE", name}; }

  const Setting restart_ = {"chaos", "[{ at: 1s, crash: n1, for: 100ms }]"};
  const Setting no_progress_ = {"progress", "off"};
  testing::TemporaryFolder folder_;
};

TEST_F(TroubledServers, HealthyOnesPassAndAreCounted) {
  const Result result = run({restart_, {"nodes", "3"}});
  EXPECT_EQ(result.verdict, Verdict::kPass);
  EXPECT_EQ(outcome(result, "serving"), "pass: no client called n3");
  ASSERT_EQ(result.servers.size(), 3U);
  const ServerStatus& n1 = result.servers[0];
  EXPECT_TRUE(n1.is_running);
  EXPECT_EQ(n1.starts, 2U);
  EXPECT_EQ(n1.exits, 0U);
  EXPECT_EQ(n1.served + result.servers[1].served, result.ok);
  EXPECT_GT(n1.requests, n1.served);
  EXPECT_LT(n1.first_served, Time{} + 1_s);
  EXPECT_GT(n1.last_served, Time{} + 4_s);
}

TEST_F(TroubledServers, AFatalSignalFailsWithTheLog) {
  for (const char* signal : {"SIGSEGV", "SIGABRT", "SIGBUS", "SIGILL", "SIGFPE"}) {
    const Result result = run({trouble(signal), {"nodes", "1"}, {"workload.clients", "1"}});
    EXPECT_THAT(outcome(result, "no_crash"),
                AllOf(StartsWith("fail"), HasSubstr(signal), HasSubstr("about to die")));
    EXPECT_EQ(result.servers[0].fatal_signals, 1U);
  }
}

TEST_F(TroubledServers, AFatalSignalCountsInAChildAndAfterALostDisk) {
  const Result result = run({trouble("SIGSEGV"),
                             script("while true; do serve; done"),
                             {"chaos", "[{ at: 3s, wipe: n1, for: 100ms }]"},
                             {"duration", "3300ms"}});
  EXPECT_THAT(outcome(result, "no_crash"), HasSubstr("a child process that died of SIGSEGV"));
  EXPECT_LT(result.first_violation.value().at, Time{} + 3_s);
}

TEST_F(TroubledServers, OnlyAnAbortIsAResponseToAFailingDisk) {
  const Setting full = {"chaos", "[{ at: 900ms, disk_full: n1, for: 500ms }]"};
  EXPECT_THAT(outcome(run({full, trouble("SIGABRT")}), "no_crash"), StartsWith("pass"));
  EXPECT_THAT(outcome(run({full, trouble("SIGSEGV")}), "no_crash"), StartsWith("fail"));
}

TEST_F(TroubledServers, OtherExitsFailOnlyIfTheyAreForbidden) {
  const Result allowed = run({trouble("exit"), no_progress_});
  EXPECT_EQ(allowed.verdict, Verdict::kPass);
  EXPECT_EQ(allowed.servers[0].exits, 1U);
  EXPECT_THAT(outcome(run({trouble("exit"), {"with.exits", "forbid"}}), "no_crash"),
              AllOf(StartsWith("fail"), HasSubstr("the balance is negative")));
}

TEST_F(TroubledServers, ACopyOfARunKeepsItsOwnCounts) {
  Simulation original = start({trouble("exit")});
  original.to(Time{} + 700_ms);
  Simulation copy = original;
  original.to_end();
  EXPECT_EQ(judge(original).servers[0].exits, 1U);
  copy.to_end();
  EXPECT_EQ(judge(copy).servers[0].exits, 1U);
  EXPECT_EQ(judge(copy).servers[1].served, judge(original).servers[1].served);
}

TEST_F(TroubledServers, OneThatNeverRestartsFailsWhateverIsListed) {
  const Result result = run({trouble("no-restart"), restart_, no_progress_, {"check", "[]"}});
  EXPECT_THAT(outcome(result, "running"),
              AllOf(StartsWith("fail"), HasSubstr("n1"), HasSubstr("directory is corrupt")));
}

TEST_F(TroubledServers, ADeadServerDoesNotSpoilTheOutageThatIsExpected) {
  std::vector<Setting> settings = {trouble("no-restart"),
                                   restart_,
                                   no_progress_,
                                   {"nodes", "1"},
                                   {"expect", "{ violates: recovery }"}};
  const Result result = run(settings);
  EXPECT_THAT(outcome(result, "recovery"), StartsWith("fail"));
  EXPECT_TRUE(result.as_expected);
  settings.push_back({"check", "[recovery, running]"});
  EXPECT_FALSE(run(settings).as_expected);
}

TEST_F(TroubledServers, OneThatKeepsExitingFailsEvenIfItIsUpAtTheEnd) {
  const Result result =
      run({script("test -e log && sleep 1.3 && exit 1; serve"), restart_, {"with.restart", "1ms"}});
  EXPECT_TRUE(result.servers[0].is_running);
  EXPECT_THAT(outcome(result, "running"), AllOf(StartsWith("fail"), HasSubstr("keeps exiting")));
}

TEST_F(TroubledServers, AFaultDuringTheWarmUpTestsNothing) {
  EXPECT_THAT(outcome(run({restart_, {"with.warmup", "2s"}}), "progress"),
              AllOf(StartsWith("unknown"), HasSubstr("during the warm-up")));
}

TEST_F(TroubledServers, ARemovedOneNeedNotRun) {
  const Result result = run({{"chaos", "[{ at: 1s, kill: n1 }]"}});
  EXPECT_EQ(result.verdict, Verdict::kPass);
  EXPECT_TRUE(result.servers[0].is_removed);
}

TEST_F(TroubledServers, OneThatDoesNotServeNeverPasses) {
  const auto serving = [&](const std::string& name) {
    const Result result = run({trouble(name), restart_, no_progress_, {"check", "[]"}});
    EXPECT_NE(result.verdict, Verdict::kPass) << name;
    return result;
  };
  EXPECT_THAT(outcome(serving("never-listens"), "serving"),
              StartsWith("unknown: n1 served none of its requests"));
  EXPECT_THAT(outcome(serving("refuses"), "serving"), HasSubstr("serving: any"));
  EXPECT_EQ(serving("hangs").verdict, Verdict::kFail);
  EXPECT_THAT(outcome(run({trouble("stops"), no_progress_}), "serving"),
              StartsWith("unknown: n1 has served no request since"));
}

TEST_F(TroubledServers, TheScenarioMaySayThatOneServingIsEnough) {
  const std::vector<Setting> any = {trouble("refuses"), no_progress_, {"with.serving", "any"}};
  EXPECT_THAT(outcome(run(any), "serving"), StartsWith("pass"));
  std::vector<Setting> alone = any;
  alone.push_back({"nodes", "1"});
  EXPECT_THAT(outcome(run(alone), "serving"), StartsWith("unknown"));
}

TEST_F(TroubledServers, LostWritesFailUnderAnyIsolationLevel) {
  std::vector<Setting> settings = {{"nodes", "1"},
                                   {"workload", "{ kind: txn, clients: 1 }"},
                                   {"check", "[read-committed]"},
                                   {"chaos", "[{ at: 4990ms, crash: n1, for: 5ms }]"}};
  EXPECT_THAT(outcome(run(settings), "durability"), StartsWith("pass"));
  settings.push_back(trouble("no-sync"));
  EXPECT_EQ(run(settings).verdict, Verdict::kFail);
  settings.push_back({"check", "[]"});
  EXPECT_THAT(outcome(run(settings), "durability"),
              AllOf(StartsWith("fail"), HasSubstr("acknowledged writes were lost")));
  settings.push_back({"lost_writes", "allow"});
  EXPECT_EQ(run(settings).verdict, Verdict::kPass);
}

TEST_F(TroubledServers, AChangeOutsideTheNodeIsNamed) {
  const testing::TemporaryFolder outside;
  const auto containment = [&](const std::string& change) {
    std::ofstream(outside / "old") << "text";
    return outcome(run({script(fmt::format(fmt::runtime(change), outside / "") + "; serve"),
                        {"nodes", "1"},
                        {"duration", "1s"},
                        {"workload.clients", "1"}}),
                   "containment");
  };
  for (const char* change :
       {"echo > {}file", "mkdir {}folder", "mv {0}old {0}new", "rm {}old", "chmod 600 {}old",
        "ln -s {} link; echo > link/old", "ln -s {} link; mkdir link/inner"}) {
    EXPECT_THAT(containment(change), StartsWith("unknown: n1 changed " + outside / "")) << change;
  }
  EXPECT_THAT(containment("cat {0}old > /tmp/copy; mkdir -p {0} /run/x; echo > /dev/stderr"),
              StartsWith("pass"));
}

TEST_F(TroubledServers, OneThatCannotStartEndsTheRunWithItsLog) {
  const Setting command = script("[ $NODE = n2 ] && echo unknown option && exit 1; serve");
  const testing::Outcome ended =
      testing::seedbed(fmt::format("run {} --set 'with.command={}' --logs {}",
                                   file("troubled.yaml"), command.value, folder_ / "logs"));
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, AllOf(HasSubstr("n2 cannot start"), HasSubstr("unknown option")));
  EXPECT_THAT(ended.out, Not(HasSubstr("shrink")));
  EXPECT_EQ(testing::slurp(folder_ / "logs/n2.log"),
            "0.000000s unknown option\n1.000000s unknown option\n2.000000s unknown option\n");
  EXPECT_THAT(testing::slurp(folder_ / "logs/c2.log"), HasSubstr("ConnectionRefusedError"));
}

TEST_F(TroubledServers, OneMayExitUntilItsPeerIsUp) {
  const Result result = run({script("[ $NODE = n1 ] && sleep 3.5\n"
                                    "[ $NODE = n1 ] || python3 -S -c 'import socket; "
                                    "socket.create_connection((\"n1\", 7000))' || exit 1\nserve"),
                             no_progress_});
  EXPECT_EQ(result.servers[1].exits, 4U);
  EXPECT_EQ(result.verdict, Verdict::kPass);
}

TEST_F(TroubledServers, ASweepCountsTheExitsOfEachServer) {
  const testing::Outcome swept = testing::seedbed(fmt::format(
      "sweep {} --seeds 1..2 --jobs 1 --set with.env.TROUBLE=exit --set progress=off --junit {}",
      file("troubled.yaml"), folder_ / "junit.xml"));
  EXPECT_THAT(swept.out, AllOf(::testing::ContainsRegex("server n1: [^\n]*; 2 exits"),
                               ::testing::ContainsRegex("server n2: [^\n]*; 0 exits")));
  EXPECT_THAT(testing::slurp(folder_ / "junit.xml"), HasSubstr(R"(name="exits.n1" value="2")"));
}

}  // namespace
}  // namespace seedbed
