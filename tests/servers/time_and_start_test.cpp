// Skips of the time, slow starts, and requests that are sent twice.
#include "tests/servers/small_api.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class SkipsOfTime : public SmallApi {};
class SlowStarts : public SmallApi {};
class RepeatedRequests : public SmallApi {};

TEST_F(SkipsOfTime, BothClocksMoveAndTimersFire) {
  api("print(time.strftime('%F %H'), (time.monotonic() - began) // 3600)",
      "time.sleep(7000); print('woke')");
  command("eventually_date", "date +%F");
  EXPECT_THAT(run("--set workload.folder=tests --set 'chaos=[{ at: 3s, skip_time: 48h }]'"),
              Ends(0, "the clocks skipped ahead to 2023-11-16"));
  EXPECT_THAT(log("api"), AllOf(HasSubstr("2023-11-14 22 0.0"), HasSubstr("2023-11-16 22 48.0")));
  EXPECT_NEAR(time_of("api", "woke"), 3, 0.01);
  EXPECT_THAT(log("c1"), HasSubstr("2023-11-16"));
  run("--set workload.folder=tests "
      "--set 'chaos=[{ at: 3s, skip_time: 48h }, { at: 4s, skip_to: 2028-02-29 }]'");
  EXPECT_THAT(log("c1"), HasSubstr("2028-02-29"));
}

TEST_F(SkipsOfTime, ADateIsReachedExactlyEvenWithSkewAndASkippedWarmUp) {
  api("print(time.strftime('%F'))");
  run("--set with.warmup=30s --set duration=40s --set 'groups[1].healthcheck=/bin/true' "
      "--set clocks.skew=60s --set 'chaos=[{ at: 32s, skip_to: 2028-02-28T23:59:57Z }]'");
  EXPECT_NEAR(time_of("api", "2028-02-29"), 35.5, 0.5);
  EXPECT_THAT(run("--experiment '{ skip_to: 2020-01-01 }'").out, HasSubstr("UNKNOWN"));
  EXPECT_THAT(run("--experiment '{ skip_to: tomorrow }'"), Ends(2, "is not a date"));
}

TEST_F(SkipsOfTime, ASweepFindsTheEndOfDaylightSavingInTheZoneOfTheService) {
  api("if time.strftime('%m-%d %H:%M %Z') == '11-03 01:00 EST': os.abort()");
  const std::string zone = "--set 'groups[1].env.TZ=\"EST5EDT,M3.2.0,M11.1.0\"' ";
  EXPECT_THAT(call("sweep", zone + "--swarm --seeds 1..12 -j1 --until-failure"),
              Ends(1, "skip_to: \"2024-11-03T01:59:57-04:00\""));
}

TEST_F(SkipsOfTime, ABoundOrCredentialsLeaveRowsOut) {
  api("pass");
  const std::string bound = " --set with.latest_date=2023-12-15";
  EXPECT_THAT(call("experiments", bound).out,
              AllOf(HasSubstr("the end of a month in UTC"), Not(HasSubstr("leap day")),
                    HasSubstr("the dates after `with.latest_date`")));
  EXPECT_THAT(run("--experiment '{ skip_time: 9600h }'" + bound).out, HasSubstr("UNKNOWN"));
  const std::string login = "--set workload.headers.Cookie=session=1";
  EXPECT_THAT(call("experiments", login).out,
              AllOf(Not(HasSubstr("2 hours")), HasSubstr("they need `with.latest_date`")));
  EXPECT_THAT(call("experiments", login + bound).out, HasSubstr("2 hours"));
  EXPECT_THAT(call("experiments", "--set 'swarm=[{ chance: 100%, without: [clock_jump] }]'").out,
              AllOf(Not(HasSubstr("2 hours")), Not(HasSubstr("leap day"))));
  EXPECT_THAT(call("experiments", "--set with.env.TZ=Europe/Berln"), Ends(0, "does not know"));
  EXPECT_THAT(run("--set with.latest_date=2020-01-01"), Ends(2, "is before `clocks.start`"));
}

TEST_F(SkipsOfTime, ASchedulerThatCatchesUpIsDownDuringLongOnes) {
  api("pass", "while True: time.sleep(10); print('tick')");
  EXPECT_THAT(call("experiments").out, Not(HasSubstr("catches up")));
  api("pass",
      "while began := began + 10: time.sleep(max(began - time.monotonic(), 0)); print('tick')");
  EXPECT_THAT(call("experiments").out, HasSubstr("catches up"));
}

TEST_F(SmallApi, ARequestThatRecursOnlyEveryHalfMinuteGetsRows) {
  api("pass",
      "while True:\n try: time.sleep(0.1); call('payments', 'GET /rates')\n except OSError: pass\n "
      "time.sleep(30)");
  call("sweep", "--swarm --seeds 1..2 -j1 --out " + folder_ / "sweep.db");
  EXPECT_THAT(seedbed("experiments " + folder_ / "sweep.db").out,
              AllOf(HasSubstr("GET /rates"), HasSubstr("hang_request")));
}

TEST_F(SmallApi, TheFirstExperimentLeavesTimeToSeeThatRoundsAreReliable) {
  api("seen[path] = 1; status = 409 if is_restart and len(seen) % 3 else 200",
      "is_restart = os.path.exists('booted') or os.mkdir('booted')");
  EXPECT_THAT(run("--experiment '{ sigkill: api, for: 10ms }'"), Ends(1, "recovery"));
}

TEST_F(SlowStarts, AHealthCheckThatPassesTooEarlyIsExposed) {
  program("db.py", "status = 200 if seen else 503",
          "os.mkdir('listens'); print('loading'); seen[1] = 1; os.mkdir('loaded')");
  program("api.py", "pass", "if call('db', 'GET /') != 200: os._exit(1)");
  const std::string slow = "--experiment '{ slow_start: db }'";
  for (const std::string sign : {"loaded", "listens"}) {
    scenario(R"(groups:
  - { name: api, command: python3 -SBu api.py, restart: "no", depends_on: { db: service_healthy } }
  - name: db
    command: python3 -SBu db.py
    healthcheck: { interval: 1s, retries: 1, test: test -e )" +
             sign + R"( }
workload: { kind: http, requests: "GET http://api/", clients: 1 }
)");
    EXPECT_THAT(run(), Ends(0, "PASS"));
    EXPECT_THAT(run(slow), sign == "loaded" ? Ends(0, +"PASS") : Ends(1, +"slow start of db"));
  }
  EXPECT_THAT(call("why", slow).out, HasSubstr("db started slowly"));
  EXPECT_THAT(run("--set 'groups[0].restart=always' " + slow), Ends(0, "PASS"));
  EXPECT_THAT(run("--set with.slow_start=api " + slow), Ends(3, "overrides it"));
  EXPECT_THAT(run("--set with.slow_start=bd"), Ends(2, "not the name of a service"));
}

TEST_F(RepeatedRequests, EachKindExposesItsOwnBug) {
  const std::string once = "--set workload.exactly_once=payments --experiment ";
  const std::string at_once = once + "'{ repeat_request: POST /orders, times: 5 }'";
  const std::string later = once + "'{ repeat_request: POST /orders, times: 2, later: 1s }'";
  api("if path not in seen: time.sleep(0.1); seen[path] = call('payments', 'POST ' + path)");
  EXPECT_THAT(run(at_once), Ends(1, "has reached payments twice"));
  EXPECT_THAT(call("why", at_once).out, HasSubstr("twice at once"));
  EXPECT_THAT(run(later), Ends(0, "PASS"));
  api("if seen.setdefault(path, lines) is lines: "
      "call('payments', 'POST ' + path); time.sleep(0.3); del seen[path]");
  EXPECT_THAT(run(at_once), Ends(0, "PASS"));
  EXPECT_THAT(run(later), Ends(1, "has reached payments twice"));
}

TEST_F(RepeatedRequests, ACopyMayBeRefusedButExcusesNoServerError) {
  const std::string twice =
      "--set with.server_errors=forbid --set duration=6s "
      "--set 'chaos=[{ at: 3s, repeat_request: POST }]'";
  api("if seen.setdefault(path, client.getpeername()) != client.getpeername(): status = 409");
  EXPECT_THAT(run(twice), Ends(0, "409"));
  api("if seen.setdefault(path, client.getpeername()) != client.getpeername(): status = 500");
  EXPECT_THAT(run(twice), Ends(1, "no fault explains"));
}

TEST_F(RepeatedRequests, ARoundThatEndsBeforeTheRequestIsNoStrike) {
  api("pass");
  EXPECT_THAT(run("--set 'workload.requests=[GET http://api/a, POST http://api/b]' --experiment "
                  "'[{ fail_request: GET /a, times: 4 }, { at: 0s, repeat_request: POST /b }]'"),
              Ends(3, "repeat_request had no effect"));
}

TEST_F(RepeatedRequests, OnlyARouteThatIsDeclaredIdempotentHasRows) {
  api("pass");
  EXPECT_THAT(call("experiments").out,
              AllOf(Not(HasSubstr("twice at once")), HasSubstr("`workload.idempotent`")));
  for (const std::string route : {"post", "POST /orders/{id}", "POST http://api/orders/{id}"})
    EXPECT_THAT(call("experiments", "--set 'workload.idempotent=" + route + "'"),
                Ends(0, "twice at once"));
  EXPECT_THAT(run("--set workload.idempotent=PUT"), Ends(2, "such as POST /orders/{id}"));
  EXPECT_THAT(run("--experiment '{ repeat_request: PUT }'"), Ends(2, "such as POST /orders/{id}"));
}

}  // namespace
}  // namespace seedbed::testing
