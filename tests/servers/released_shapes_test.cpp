// Small correct applications of unusual shapes, which earlier releases passed. They must still
// pass.
#include "tests/servers/app_images.h"

namespace seedbed::testing {
namespace {

class ReleasedShapes : public ApplicationTest {
 protected:
  ReleasedShapes() { command("eventually_done", "true"); }

  void web(const std::string& keys = "") const {
    scenario(
        "groups: [{ name: web, like: stub }]\nduration: 5s\n"
        "workload: { kind: commands, folder: tests }\n" +
        keys);
  }
  void expect_passes() const {
    EXPECT_THAT(call("sweep", "--seeds 1..2"), Ends(0, "PASS"));
    EXPECT_THAT(call("sweep", "--swarm --seeds 1..4"), Ends(0, "PASS"));
  }
  const std::string ping_ =
      R"(bash -c 'exec 3<>/dev/tcp/web/80 && printf "GET / HTTP/1.1\r\n\r\n" >&3 && read -r <&3')";
};

TEST_F(ReleasedShapes, ACallerThatCannotHandleABrokenConnection) {
  command("parallel_driver_ping", ping_);
  web("swarm: [{ chance: 100%, without: [crash, terminate, stop, kill, reset, drop, "
      "rolling_restart, torn_write, wipe] }]");
  expect_passes();
}

TEST_F(ReleasedShapes, AMonitorThatRunsUntilItIsKilled) {
  command("parallel_driver_ping", ping_ + " || true");
  command("anytime_monitor", "while :; do sleep 1; done");
  web();
  expect_passes();
}

TEST_F(ReleasedShapes, ADriverThatOnlySendsDatagrams) {
  write("stats.py",
        "import _socket\ns = _socket.socket(2, 2)\ns.bind(('', 8125))\nwhile s.recv(9): pass");
  scenario(
      "groups: [{ name: stats, command: python3 -S stats.py }]\nduration: 5s\n"
      "workload: { kind: commands, folder: tests }");
  command("parallel_driver_count", "bash -c 'echo 1 >/dev/udp/stats/8125'");
  expect_passes();
  command("parallel_driver_count", "bash -c 'echo 1 >/dev/udp/stats/9999'");
  EXPECT_THAT(call("sweep", "--seeds 1..1"), Ends(3, "no run has reached a service"));
}

TEST_F(ReleasedShapes, AnAssertionWithTheNameOfANewerCheck) {
  for (const std::string name : {"upgrades", "actions", "requests"}) {
    command("singleton_driver_assert",
            R"(echo '{"antithesis_assert": {"assert_type": "always", "hit": true, )"
            R"("must_hit": true, "condition": false, "message": ")" +
                name + R"("}}' >>$ANTITHESIS_SDK_LOCAL_OUTPUT)");
    for (const std::string& expected : {name, "assertion " + name}) {
      web("expect: { violates: " + expected + " }");
      EXPECT_THAT(run(), Ends(0, "FAIL " + expected));
    }
  }
}

TEST_F(ReleasedShapes, ADutyCanBeWaivedByItsName) {
  command("parallel_driver_ping", "true");
  command("parallel_driver_load", "sleep 99");
  web("with: { waive: reached a service with a driver }");
  const std::string options = "--seeds 1..2 --set workload.clients=9";
  EXPECT_THAT(call("sweep", options), Ends(3, "no run has completed parallel_driver_load"));
  web("with: { waive: [reached a service with a driver, parallel_driver_load] }");
  EXPECT_THAT(call("sweep", options), Ends(0, "PASS"));
}

TEST_F(ReleasedShapes, TheOnlyDriverMayNeverEndIfItIsWaived) {
  command("parallel_driver_load", "sleep 999");
  web("with: { waive: [reached a service with a driver, parallel_driver_load] }");
  EXPECT_THAT(run("--set workload.timeout=9s"), Ends(0, "PASS"));
}

TEST_F(ReleasedShapes, AModelThatNeedsANetworkWithoutDuplicates) {
  write("app.yaml", R"(
protocol: raft
mutant: counts-votes-twice
nodes: 5
duration: 5s
workload: { kind: kv, clients: 2, rate: 20/s }
swarm: [{ chance: 100%, without: [replay, duplicate, network.duplicate, pause] }])");
  const Outcome outcome = call("run", "--swarm --set rules=false --seed 21398 --json");
  EXPECT_EQ(outcome.code, 0);
  EXPECT_THAT(outcome.out,
              ::testing::Not(::testing::ContainsRegex("\"(redeliver|delay_timers)\"")));
}

TEST_F(AppImages, ValidateDownloadsNothing) {
  stand_in("docker", "exit 1");
  stand_in("skopeo", "exit 1");
  scenario(
      "groups: [{ name: api, image: shop }]\nduration: 5s\nworkload: { kind: commands, service: "
      "api }");
  EXPECT_EQ(with_stand_ins("validate " + folder_ / "app.yaml").code, 0);
  EXPECT_THAT(slurp(folder_ / "calls"), ::testing::Not(::testing::ContainsRegex("pull|copy")));
  EXPECT_EQ(run_with_stand_ins().code, 2);
  EXPECT_THAT(slurp(folder_ / "calls"), ::testing::HasSubstr("pull"));
}

}  // namespace
}  // namespace seedbed::testing
