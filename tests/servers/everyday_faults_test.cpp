// Graceful stops, rolling restarts, broken connections, and faults that follow a log line.
#include <set>

#include "sim/explore/swarm.h"
#include "sim/scenario/scenario_reader.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class EverydayFaults : public ApplicationTest {
 protected:
  EverydayFaults() {
    command("singleton_driver_s", "sleep 9");
    write("server.sh", R"(trap 'echo draining; sleep $DRAIN; echo drained; exit 0' TERM
rm -f up; echo began $1 $VERSION; sleep 0.3; touch up; sleep 999 & wait)");
    // The client sends a line every `$1` seconds, and otherwise waits for the server.
    write("echo.py", R"(
import socket, socketserver, sys, time
class Echo(socketserver.StreamRequestHandler):
    def handle(self):
        try:
            for line in self.rfile: self.wfile.write(line)
        except OSError as error: print(type(error).__name__)
if len(sys.argv) == 1: socketserver.ThreadingTCPServer(("", 7), Echo).serve_forever()
while True:
    try:
        with socket.create_connection(("db", 7)) as s:
            print("connected")
            while s.send(b"ping\n") and s.recv(9):
                if sys.argv[1] == "never": s.recv(9)
                time.sleep(float(sys.argv[1]))
    except OSError as error: print(type(error).__name__)
)");
  }
  void faults(const std::string& groups, const std::string& chaos) const {
    scenario("groups:\n" + groups +
             "\nduration: 10s\nworkload: { kind: commands, folder: tests }\n" + "chaos: [" + chaos +
             "]\n" + kCallsNothing);
  }
  static std::string api(const std::string& drain) {
    return "  - { name: api, count: 2, command: sh server.sh old, healthcheck: test -f up, "
           "env: { DRAIN: " +
           drain + ", VERSION: 1 } }";
  }
  static constexpr const char* kConnected = R"(
  - { name: db, command: python3 echo.py }
  - { name: busy, command: python3 echo.py 0.1, depends_on: db }
  - { name: idle, command: python3 echo.py never, depends_on: db })";
};

TEST_F(EverydayFaults, AStoppedServerGetsItsGracePeriodAndNoMore) {
  faults(api("2"), "{ at: 3s, stop: api-1, grace: 3s, for: 500ms }");
  const Outcome patient = run();
  EXPECT_THAT(patient, Ends(0, "PASS"));
  EXPECT_THAT(patient.out, AllOf(Not(HasSubstr("halts")), Not(HasSubstr("exited once"))));
  EXPECT_NEAR(time_of("api-1", "drained"), 5, 0.01);
  EXPECT_NEAR(time_of("api-1", "began", true), 5, 0.01);
  EXPECT_EQ(time_of("api-2", "draining"), -1);

  faults(api("2"), "{ at: 3s, stop: api-1, grace: 1s, for: 4s }");
  EXPECT_THAT(run(), Ends(0, "api-1 had to be killed at the end of a grace period"));
  EXPECT_EQ(time_of("api-1", "drained"), -1);
  EXPECT_NEAR(time_of("api-1", "began", true), 7, 0.01);
}

TEST_F(EverydayFaults, TheFinalCommandsWaitForAStopThatOutlastsTheFaults) {
  command("finally_f", "true");
  faults(api("8"), "{ at: 9s, stop: api-1 }");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_GT(time_of("c1", "starting finally_f"), 17.3);
}

TEST_F(EverydayFaults, ARollingUpgradeTakesOneServerAtATimeAndLasts) {
  faults(api("1"),
         "{ at: 3s, rolling_restart: api, command: sh server.sh new, env: { VERSION: 2 } },"
         "{ at: 8s, crash: api-1, for: 100ms }");
  EXPECT_THAT(run(), Ends(0, "rolling_restart api-1 api-2 upgrade"));
  EXPECT_NEAR(time_of("api-1", "began new 2"), 4, 0.01);
  EXPECT_GT(time_of("api-2", "draining"), 4.3);
  EXPECT_GT(time_of("api-2", "began new 2"), 5.3);
  EXPECT_GT(time_of("api-1", "began new 2", true), 8);
}

TEST_F(EverydayFaults, ABrokenUpgradeHaltsTheRollAndFailsInAShrunkScenarioToo) {
  write("broken.sh", "rm up; exec sleep 999");
  faults(api("0"), "{ every: 1s, rolling_restart: api, command: sh broken.sh, until: 3.5s }");
  EXPECT_THAT(run(), Ends(1, "api-1 has not passed its health check"));
  EXPECT_EQ(time_of("api-2", "draining"), -1);
  const std::string small = folder_ / "small.yaml";
  EXPECT_THAT(call("shrink", "--seed 1 --runs 12 -o " + small), Ends(0, "reproduces the failure"));
  EXPECT_THAT(slurp(small), AllOf(HasSubstr("at: 3s"), HasSubstr("broken.sh")));
}

TEST_F(EverydayFaults, AResetReachesBothEndsAndNoOtherConnection) {
  faults(kConnected, "{ at: 3s, reset: { from: db, to: idle } }");
  EXPECT_THAT(run(), Ends(0, "reset db idle"));
  EXPECT_NEAR(time_of("idle", "ConnectionResetError"), 3, 0.01);
  EXPECT_NEAR(time_of("db", "ConnectionResetError"), 3, 0.01);
  EXPECT_NEAR(time_of("idle", "connected", true), 3, 0.1);
  EXPECT_EQ(time_of("busy", "Error"), -1);
  faults(kConnected, "{ at: 3s, reset: { from: busy, to: idle } }");
  EXPECT_THAT(run("--set progress=on"), Ends(3, "nothing matched"));
}

TEST_F(EverydayFaults, OnlyAnEndThatSendsLearnsOfADroppedConnection) {
  faults(kConnected, "{ at: 3s, drop: db, for: 1s }");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_GT(time_of("busy", "ConnectionResetError"), 4);
  EXPECT_GT(time_of("busy", "connected", true), 4);
  EXPECT_EQ(time_of("idle", "Error"), -1);
  faults(kConnected, "{ at: 3s, drop: idle, for: 1s }");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  for (const char* node : {"db", "busy", "idle"}) EXPECT_EQ(time_of(node, "Error"), -1) << node;
}

TEST_F(EverydayFaults, AFaultStrikesRightAfterTheChosenLogLine) {
  write("steps.sh", "sleep 3; for i in 1 2 3; do echo charged $i; echo marked $i; done; sleep 99");
  for (const std::string fault : {"sigkill", "crash"}) {
    faults("  - { name: worker, command: sh steps.sh }",
           "{ after: logs \"charged\", occurrence: 2, " + fault + ": it }");
    EXPECT_THAT(run(), Ends(0, fault + " worker"));
    EXPECT_LT(time_of("worker", "charged 2"), 4);
    EXPECT_LT(time_of("worker", "marked 1"), 4);
    EXPECT_GT(time_of("worker", "marked 2"), 10);
  }
}

TEST(EverydayFaultsInScenarios, ModelsRefuseThem) {
  for (const std::string entry :
       {"at: 1s, stop: n1", "at: 1s, rolling_restart: all", "at: 1s, reset: n1", "at: 1s, drop: n1",
        "after: logs 'x', crash: it"}) {
    const ReadResult read =
        read_scenario("a.yaml", "protocol: raft\nchaos: [{ " + entry + " }]", {});
    ASSERT_EQ(read.errors.size(), 1U) << entry;
    EXPECT_THAT(read.errors[0].text(), ::testing::ContainsRegex("protocol: servers|has no logs"));
  }
}

TEST_F(EverydayFaults, ASwarmDrawsThemAllAndRemovesNoService) {
  faults(kConnected, "");
  const std::shared_ptr<Scenario> base = open_scenario(folder_ / "app.yaml", {});
  std::set<const FaultInfo*> drawn;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto swarmed = open_scenario(folder_ / "app.yaml", swarm_settings(*base, seed));
    for (const ChaosEntry& entry : swarmed->chaos) drawn.insert(entry.one_of[0].info);
  }
  for (const FaultInfo* fault : all_faults()) {
    if (fault == &faults::kStall) continue;          // It follows from a pilot run.
    if (fault->name == "rolling_restart") continue;  // It needs a service with several instances.
    if (fault->fields[0].swarm.empty()) continue;    // The scenario must name an action or a file.
    EXPECT_TRUE(!fault->needs_servers || drawn.contains(fault)) << fault->name;
    EXPECT_TRUE(fault->harm == Harm::kNone || !drawn.contains(fault)) << fault->name;
  }
}

}  // namespace
}  // namespace seedbed::testing
