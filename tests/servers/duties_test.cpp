// An application passes only if its checks have run, and its services work at the end.
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

/// `api` forwards each line over one connection to `db`. $BUG selects a defect.
constexpr const char* kForwardingService = R"(
import os, socket, sys, time, _thread
BUG, role, upstream = os.environ.get("BUG"), sys.argv[1], None

def db(line): return "ok"

def api(line):
    global upstream
    if BUG == "sick": return "error"
    if BUG == "hangs" and time.time() > started + 3: time.sleep(1e6)
    try:
        upstream = upstream or socket.create_connection(("db", 7000), 0.5).makefile("rw")
        print(line, file=upstream, flush=True)
        if not upstream.readline(): raise OSError
        return "ok"
    except OSError:
        if BUG == "quits": os._exit(0)
        if BUG != "no-reconnect": upstream = None
        return "error"

def handle(connection):
    try:
        with connection, connection.makefile("rw") as stream:
            for line in stream: print(globals()[role](line.strip()), file=stream, flush=True)
    except OSError:
        pass

started = time.time()
with open("state", "w") as state: state.write("some data")
listener = socket.create_server(("", 7000))
while True: _thread.start_new_thread(handle, (listener.accept()[0],))
)";

class AppDuties : public ApplicationTest {
 protected:
  AppDuties() {
    write("app.py", kForwardingService);
    write("call.sh", R"(exec 3<>/dev/tcp/$1/${PORT:-7000} && echo ping >&3 &&
read ${WAIT--t 1} -r reply <&3 && [ "$reply" = ok ])");
    command("parallel_driver_call", "bash /project/call.sh api; exit 0");
    application(kCrash);
  }
  void application(const std::string& rest,
                   const std::string& api = "healthcheck: bash call.sh localhost") const {
    scenario(R"(
with: { warmup: 1s, recovery: 3s, env: { BUG: none } }
workload: { kind: commands, folder: tests, clients: 1, think: 500ms }
duration: 8s
groups:
  - { name: db, command: python3 -SB app.py db }
  - { name: api, command: python3 -SB app.py api, depends_on: [db], )" +
             api + " }\n" + rest);
  }
  Outcome sweep(const std::string& options = "") const {
    return call("sweep", "--seeds 1..2 " + options);
  }
  static constexpr const char* kCrash = "chaos: [{ at: 3s, crash: db, for: 200ms }]";
};

TEST_F(AppDuties, TheHealthChecksRunAgainAtTheEnd) {
  EXPECT_THAT(run("--set 'check=[recovery]'"), Ends(0, "PASS"));
  EXPECT_GT(time_of("api", "the health check still passes"), 8);
  EXPECT_THAT(run("--set with.env.BUG=no-reconnect"),
              Ends(1, "api no longer passes its health check"));
}

TEST_F(AppDuties, DamageExcusesOnlyWhatItCanExplain) {
  const std::string sick = "{ at: 3s, rolling_restart: api, env: { BUG: sick } }]";
  application("chaos: [{ at: 2s, truncate_file: db, file: /data/state, bytes: 1, for: 100ms }, " +
              sick);
  EXPECT_THAT(run(), Ends(1, "api has not passed its health check"));
  application("chaos: [{ at: 2s, kill: db }]");
  EXPECT_THAT(sweep(), Ends(3, "no run has ended with healthy services"));
  EXPECT_THAT(run("--set promise.survives=1"), Ends(1, "api no longer passes"));
}

TEST_F(AppDuties, AServiceThatHasServedIsNoJob) {
  for (const std::string policy : {"no", "on-failure"}) {
    application(kCrash, "restart: " + policy);
    EXPECT_THAT(run("--set with.env.BUG=quits"),
                Ends(1, "api is not running at the end: it exited with code 0"));
  }
}

TEST_F(AppDuties, AServiceThatHangsDoesNotPassWithoutAHealthCheck) {
  application("", "restart: always");
  const std::string hangs = "--set with.env.BUG=hangs ";
  EXPECT_THAT(run(hangs), Ends(3, "api has answered none of its last"));
  EXPECT_THAT(sweep(hangs), Ends(3, "api has answered none of its last"));
  EXPECT_THAT(run(hangs + "--set promise.recovery=none"), Ends(0, "PASS"));
  const std::string waits = hangs + "--set with.env.WAIT=-n99 ";
  EXPECT_THAT(run(waits), Ends(1, "did not end within `workload.timeout`"));
  application("chaos: [{ at: 7s, pause: db, for: 100ms }]", "restart: always");
  EXPECT_THAT(run(waits + "--set 'progress={within: 2s}'"),
              Ends(1, "no operation was acknowledged for"));
}

TEST_F(AppDuties, TestsMustReachAService) {
  application(kCrash, "restart: always");
  EXPECT_THAT(run("--set with.env.PORT=7001"), Ends(3, "no service accepted a connection"));
  command("parallel_driver_call", "sleep 1");
  EXPECT_THAT(sweep("--swarm"), Ends(3, "no run has reached a service"));
  command("eventually_call", "bash /project/call.sh api");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(sweep(), Ends(3, "no run has reached a service with a driver"));
}

TEST_F(AppDuties, SomethingMustShowARecovery) {
  application("chaos: [{ at: 3s, crash: api, for: 99s }]", "restart: always");
  command("parallel_driver_call", "mkdir once && bash /project/call.sh api; exit 0");
  EXPECT_THAT(sweep(), Ends(3, "no run has shown a recovery"));
  command("eventually_call", "bash /project/call.sh api");
  EXPECT_THAT(sweep(), Ends(0, "PASS"));
  EXPECT_THAT(run("--set lost_writes=forbid"), Ends(3, "test commands record no writes"));
}

TEST_F(AppDuties, EachCommandMustCompleteInSomeRun) {
  command("anytime_watch", "sleep 999");
  command("eventually_up", "true");
  command("finally_kept", "false");
  const std::string junit = folder_ / "junit.xml";
  EXPECT_THAT(sweep("--junit " + junit), AllOf(Ends(3, "no run has completed finally_kept"),
                                               Not(Ends(3, "no run has completed anytime_watch"))));
  EXPECT_THAT(slurp(junit), HasSubstr("no run has completed finally_kept"));
  for (const std::string part : {"1", "2"}) {
    EXPECT_THAT(sweep("--shard " + part + "/2 --out " + folder_ / (part + ".db")), Ends(0, "PASS"));
  }
  const Outcome merged = seedbed("merge " + folder_ / "all.db" + " " + folder_ / "1.db" + " " +
                                 folder_ / "2.db" + " --json");
  EXPECT_THAT(merged, Ends(3, "no run has completed finally_kept"));
}

TEST_F(AppDuties, TestsMustNotSuspendAllFaults) {
  application("chaos: [{ every: 2s, crash: db, for: 100ms, optional: true }]");
  command("anytime_pause", "$ANTITHESIS_STOP_FAULTS 30");
  EXPECT_THAT(sweep(), Ends(3, "no run has tested under faults"));
  command("anytime_pause", "mkdir once 2>/dev/null && $ANTITHESIS_STOP_FAULTS 2; exit 0");
  EXPECT_THAT(sweep(), Ends(0, "PASS"));
}

TEST_F(AppDuties, EachActionMustSucceedInSomeRun) {
  EXPECT_THAT(sweep("--swarm --set 'with.actions={backup: nosuchprogram}'"),
              Ends(3, "no run has completed the action backup"));
  application(R"(chaos:
  - { at: 2s, action: backup, on: db }
  - { at: 2s..4s, terminate: db, for: 10ms })");
  const std::string backup = "--set 'with.actions={backup: sleep 1}' ";
  EXPECT_THAT(call("sweep", backup + "--seeds 1..6"), AllOf(Ends(0, "6 passed"), Ends(0, "PASS")));
  EXPECT_THAT(sweep("--set 'with.actions={backup: sleep 3}'"), Ends(3, "backup never ended"));
}

TEST_F(AppDuties, AnUpgradeMustReachAllOfItsServers) {
  application("chaos: [{ at: 7.5s, rolling_restart: all, env: { VERSION: 2 } }]");
  EXPECT_THAT(run(), Ends(3, "did not reach api"));
  EXPECT_THAT(run("--set duration=12s"), Ends(0, "upgrades"));
}

TEST_F(AppDuties, EachFileOfTheTestFolderIsAccountedFor) {
  const auto validate_with = [&](const std::string& name, const std::string& text) {
    write("tests/" + name, text);
    std::filesystem::permissions(folder_ / ("tests/" + name), std::filesystem::perms::owner_all);
    const Outcome outcome = call("validate");
    std::filesystem::remove(folder_ / ("tests/" + name));
    return outcome;
  };
  EXPECT_THAT(validate_with("a/b/finally_x", "#!/bin/sh\n"), Ends(2, "would never run"));
  for (const char* name : {"Eventually_x.py", "eventually-x.py", "checks/FINALLY_x.sh"}) {
    EXPECT_THAT(validate_with(name, "false\n"), Ends(2, "its name must begin")) << name;
  }
  for (const char* name : {"eventually_x", "helper_x"}) {
    EXPECT_THAT(validate_with(name, "#!/bin/bash\nset -e\r\n"), Ends(2, "CRLF")) << name;
  }
  for (const std::string name : {"README.md", "eventually_x.py.orig", "a/b/first_names.csv"}) {
    EXPECT_THAT(validate_with(name, "text\n"), Ends(0, "do not run as test commands: " + name));
  }
  EXPECT_THAT(call("validate").out, Not(HasSubstr("do not run")));
}

constexpr const char* kReportAssertion = R"(report() {
  echo '{"antithesis_assert": {"assert_type": "always", "message": "'$1'", "condition": '$2'}}' \
    >>$ANTITHESIS_SDK_LOCAL_OUTPUT
}
)";

TEST_F(AppDuties, AProgramWithoutANetworkPassesByItsAssertions) {
  scenario("groups: [{ name: tool, command: sh tool.sh }]\nduration: 4s\n" +
           std::string("chaos: [{ at: 3s, crash: tool, for: 100ms }]"));
  write("tool.sh", "exec sleep 99");
  EXPECT_THAT(run(), Ends(3, "made no assertion"));
  write("tool.sh", kReportAssertion + std::string("report intact true; exec sleep 99"));
  EXPECT_THAT(run(), Ends(0, "PASS"));
}

TEST_F(AppDuties, EachFailedCheckHasAGroup) {
  command("anytime_report",
          kReportAssertion + std::string("report early false; sleep 1\n") + "report late false");
  application("on_violation: continue");
  const std::string out = " --out " + folder_ / "sweep.db" + " --junit " + folder_ / "junit.xml";
  const Outcome swept = sweep("--json" + out);
  EXPECT_LT(swept.out.find(R"("check": "early")"), swept.out.find(R"("check": "late")"));
  EXPECT_THAT(swept, Ends(1, R"("check": "late")"));
  EXPECT_THAT(slurp(folder_ / "junit.xml"), HasSubstr("failures=\"2\""));
  EXPECT_THAT(sweep("--resume" + out), AllOf(Ends(1, "2 failed"), Ends(1, "late")));
}

}  // namespace
}  // namespace seedbed::testing
