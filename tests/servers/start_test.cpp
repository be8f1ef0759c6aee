// Services start and stop as they do under Compose, and their start does not use up `duration`.
#include "sim/scenario/keys/shell_command.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class AppStart : public ApplicationTest {
 protected:
  AppStart() {
    command("parallel_driver_wait", "sleep 0.2");
    // It appends the seconds since the service's start to a file that the service prints.
    write("check.sh", "echo $(($(date +%s) - $(cat /tmp/began))) >>/tmp/checks; test -e /tmp/up");
    write("db.sh",
          "date +%s >/tmp/began; sleep $1; touch /tmp/up; sleep 40\n"
          "echo checked at $(head -n $2 /tmp/checks).; exec sleep 999");
  }
  void application(const std::string& services, const std::string& rest = "duration: 4s") const {
    scenario(kCallsNothing + services +
             "\nworkload: { kind: commands, folder: tests, think: 200ms }\n" + rest);
  }
  void database(const std::string& arguments, const std::string& keys,
                const std::string& rest = "duration: 4s") const {
    application(
        "groups:\n  - { name: db, command: sh db.sh " + arguments +
            ", healthcheck: { test: sh check.sh, " + keys +
            " } }\n  - { name: api, command: sleep 999, depends_on: { db: service_healthy } }",
        rest);
  }
  static constexpr const char* kSetupComplete =
      R"(echo '{"antithesis_setup":{"status":"complete"}}' >>$ANTITHESIS_SDK_LOCAL_OUTPUT)";
};

TEST_F(AppStart, AHealthCheckFollowsItsScheduleWithoutUsingUpTheDuration) {
  database("25 3", "interval: 10s", "duration: 40s");
  EXPECT_THAT(run("--verify"), Ends(0, "the services waited for 29"));
  EXPECT_THAT(log("db"), HasSubstr("checked at 10 20 30."));
  EXPECT_LE(time_of("c1", "starting"), 2.1);
  database("25 5", "interval: 10s, start_period: 7s, start_interval: 3s", "duration: 40s");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("db"), HasSubstr("checked at 3 6 7 17 27."));
}

TEST_F(AppStart, OnlyFailuresAfterTheStartPeriodCountAsRetries) {
  database("25 1", "interval: 10s, retries: 2");
  EXPECT_THAT(run(), Ends(2, "as often as `retries: 2` allows, so api cannot start"));
  database("25 1", "interval: 10s, retries: 2, start_period: 20s");
  EXPECT_THAT(run(), Ends(0, "PASS"));
}

TEST_F(AppStart, TheStartPeriodAlsoAppliesAfterAFault) {
  const std::string crash =
      "duration: 4s\nwith: { recovery: 2s }\nchaos: [{ at: 3s, crash: db, for: 100ms }]";
  database("15 1", "interval: 10s", crash);
  EXPECT_THAT(run(), Ends(1, "FAIL healthy"));
  database("15 1", "interval: 10s, start_period: 20s", crash);
  EXPECT_THAT(run(), Ends(0, "PASS"));
}

TEST_F(AppStart, AComposeServiceIsFirstCheckedAfterItsInterval) {
  // Like the image of PostgreSQL, it passes its check while it is still preparing.
  write("compose.yaml", R"(
services:
  db:
    image: host
    command: [sh, -c, "sleep 1; exec python3 -Bm http.server 5432"]
    healthcheck: { test: "true", interval: "${INTERVAL}" }
  migrate:
    image: host
    command: [bash, -c, ": </dev/tcp/db/5432"]
    depends_on: { db: { condition: service_healthy } })");
  application("compose: compose.yaml");
  write(".env", "# An old line end follows.\rINTERVAL=10s\r");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  write(".env", "INTERVAL=100ms");
  EXPECT_THAT(run(), Ends(2, "migrate cannot start"));
}

TEST_F(AppStart, TestsWaitForTheSetupOnRequest) {
  write("api.sh", std::string("sleep $DELAY; ") + kSetupComplete +
                      "\nexec python3 -SBc 'import socket, time; s = socket.create_server((\"\", "
                      "7000)); time.sleep(999)'");
  command("first_call", "sleep 0.1; bash -c ': </dev/tcp/api/7000'");
  application("groups: [{ name: api, command: sh api.sh, healthcheck: 'true' }]");
  EXPECT_THAT(run("--set with.env.DELAY=1"), Ends(2, "set `with: { setup_timeout: 60s }`"));
  const std::string waits = "--set with.setup_timeout=60s --set with.env.DELAY=";
  EXPECT_THAT(run(waits + "50"), Ends(0, "PASS"));
  EXPECT_LE(time_of("c1", "starting first_call"), 2.1);
  EXPECT_THAT(run(waits + "70"), Ends(2, "no service reported `setup_complete` within"));
  EXPECT_THAT(run("--set with.env.DELAY=70"), Ends(1, "FAIL first_call"));
}

TEST_F(AppStart, AServiceThatStartsOnlyWithSomeSeedsHasABug) {
  // The job fails with about a third of the seeds, and the other service then hangs.
  write("race.sh",
        "[ $(od -An -N1 -tu1 /dev/urandom) -lt 90 ] && echo two rows && $1\ntouch /tmp/up; $2");
  for (const std::string service :
       {"command: [sh, race.sh, 'sleep 999', 'sleep 999'], healthcheck: test -e /tmp/up",
        "command: [sh, race.sh, 'exit 1', 'true'], restart: 'no'"}) {
    application("groups: [{ name: db, command: sleep 999 }, { name: app, " + service + " }]");
    const Outcome sweep = call("sweep", "--seeds 1..8");
    EXPECT_THAT(sweep, AllOf(Ends(1, "starts with other seeds"), Ends(1, "two rows"),
                             Not(Ends(1, "undecided  "))));
    const std::size_t at = sweep.out.find("--seed ");
    ASSERT_NE(at, sweep.out.npos);
    const std::string seed = sweep.out.substr(at, 8);
    EXPECT_THAT(run(seed + " --report " + folder_ / "r.html"), Ends(1, "FAIL healthy"));
    EXPECT_THAT(slurp(folder_ / "r.html"), HasSubstr("two rows"));
    EXPECT_THAT(call("why", seed), Ends(0, "two rows"));
  }
}

TEST_F(AppStart, ARelativePathInAnOptionGetsAHint) {
  write("lib/main.sh", "exec sleep 999");
  application(
      "groups: [{ name: api, command: [env, PATH=lib:/usr/bin:/bin, sh, -c, '. main.sh'] }]");
  EXPECT_THAT(run(), Ends(2, "may need `workdir: /project` to find lib"));
  EXPECT_THAT(run("--set 'groups[0].workdir=/project'"), Ends(0, "PASS"));
}

TEST_F(AppStart, TheStopSignalReachesTheProgram) {
  write("worker.sh", "trap 'echo drained; exit 0' TERM\nwhile :; do sleep 1 & wait; done");
  write("Procfile", "other: sleep 999\rmail: A=1 sh worker.sh\r");
  for (const char* services :
       {"compose: Procfile", "groups: [{ name: mail, command: sh worker.sh $NODE }]",
        "groups: [{ name: mail, command: cd /project && sh worker.sh 2>&1 }]"}) {
    application(services, "duration: 5s\nchaos: [{ at: 3s, stop: mail, for: 500ms }]");
    EXPECT_THAT(run(), Ends(0, "PASS"));
    EXPECT_THAT(log("mail"), HasSubstr("drained")) << services;
  }
}

TEST(FinalExec, IsAddedOnlyWhereTheShellHasNothingLeftToDo) {
  for (std::string script : {"@a",
                             "A=1 B=$(x y) @a --port $PORT >log 2>&1",
                             "a && @b",
                             "a | b; @c\n",
                             "a || @b # c",
                             "@a $(c; d)",
                             "A=$(a)b @c",
                             "`which a` b",
                             "A=${B:-x y} a",
                             "a && \\\n cd b",
                             "a | b",
                             "a & b",
                             "a; wait",
                             "trap x TERM; a",
                             ". env; a",
                             "exec a",
                             "f() { a; }; f",
                             "while a; do b; done",
                             "(a)",
                             "a; echo b",
                             "A=1",
                             "if a; then b; fi"}) {
    std::string expected = script;
    if (const std::size_t at = script.find('@'); at != script.npos) {
      script.erase(at, 1);
      expected.replace(at, 1, "exec ");
    }
    EXPECT_EQ(with_final_exec(script), expected);
  }
}

}  // namespace
}  // namespace seedbed::testing
