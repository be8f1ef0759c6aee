// The checks that need no test code, and the faults on requests that lead to them.
#include "sim/base/rng.h"
#include "sim/servers/traffic/forgery.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

/// An API calls a stub for each request. `on_error` and `on_request` are lines of Python.
class EverydayBugs : public ApplicationTest {
 protected:
  void api(const std::string& on_error, const std::string& on_request = "pass") const {
    write("api.py", R"(import socket, threading, time
server, kept, count = socket.create_server(("", 80)), [], 0
def call():
    peer = socket.socket()
    peer.setsockopt(socket.SOL_TCP, socket.TCP_USER_TIMEOUT, 1000)
    peer.settimeout(4)
    try:
        peer.connect(("payments", 80))
        peer.sendall(b"PUT /charges HTTP/1.1\r\nAuthorization: x\r\nConnection: close\r\n\r\n")
        print(b"".join(iter(lambda: peer.recv(999), b"")), flush=True)
        return 200
    except OSError as error:
        print("error:", error, flush=True)
        )" + on_error + R"(
        return 503
while True:
    with server.accept()[0] as client:
        while client.recv(999)[-3:] not in (b"\n\r\n", b"\r\n", b"\n", b""): pass
        count, status = count + 1, call()
        )" + on_request +
                        R"(
        client.sendall(b"HTTP/1.0 %d x\r\nContent-Length: 0\r\n\r\n" % status)
)");
    scenario(R"(groups:
  - { name: payments, like: stub, command: [--body, abcdefgh] }
  - { name: api, command: python3 -SB api.py }
duration: 12s
promise: { recovery: 5s }
workload: { kind: http, requests: "POST http://api/orders", clients: 1, think: 500ms }
)");
  }
  static constexpr const char* kRepeated =
      " --experiment '{ lose_request: PUT /charges, times: 10, confirm: 40 }'";
};

TEST_F(EverydayBugs, AnErrorWithoutAFaultIsANoteUnlessItIsForbiddenOrExpected) {
  api("pass", "if count == 14: status = 500");
  const std::string finding = "api answers POST /orders with 500, and no fault explains that";
  const std::string forbid = "--set with.server_errors=forbid ";
  EXPECT_THAT(run(), Ends(0, finding));
  EXPECT_THAT(call("sweep", "--seeds 1..1"), Ends(0, "note: " + finding));
  EXPECT_THAT(run(forbid), Ends(1, finding));
  EXPECT_THAT(call("why", forbid).out, HasSubstr(finding));
  EXPECT_EQ(run(forbid + "--set 'with.expected_errors=[POST /orders 500]'").code, 0);
  EXPECT_EQ(run(forbid + "--set 'with.expected_errors=[GET 500, 503]'").code, 1);
  EXPECT_THAT(run("--set with.expected_errors=5xx"), Ends(2, "expected a status"));
}

TEST_F(EverydayBugs, AFaultExplainsErrorsOnlyUntilTheEndOfItsRecoveryTime) {
  const std::string outage =
      "--set with.server_errors=forbid --set duration=30s "
      "--set 'chaos=[{ at: 4s, sigkill: payments, for: 2s }]'";
  api("pass");
  EXPECT_THAT(run(outage), Ends(0, "503"));
  api("pass", "if count == 40: status = 500");
  EXPECT_THAT(run(outage), Ends(1, "with 500"));
}

TEST_F(EverydayBugs, WhatAFailedCallKeepsIsALeak) {
  for (const auto& [line, finding] :
       {std::pair{"kept.append(peer)", "api keeps one socket to payments for each failed call"},
        {"kept.append(open('/dev/null'))", "api keeps one file descriptor"},
        {"threading.Timer(9999, print).start()", "api keeps one thread"}}) {
    api(line);
    EXPECT_THAT(run(std::string("--set with.leaks=forbid") + kRepeated), Ends(1, finding));
  }
  EXPECT_THAT(run(kRepeated), Ends(0, "api keeps one thread"));
}

TEST_F(EverydayBugs, APoolThatFillsAndALateReleaseAreNoLeaks) {
  for (const char* line :
       {"pass", "kept[:] = kept[-30:] + [peer]", "threading.Timer(55, peer.close).start()"}) {
    api(line);
    EXPECT_THAT(run(std::string("--set 'check=[leaks]'") + kRepeated), Ends(0, "leaks")) << line;
  }
  EXPECT_THAT(run("--set 'check=[leaks]'").out, HasSubstr("UNKNOWN"));
}

TEST_F(EverydayBugs, ACheckThatCouldNotHaveFailedDoesNotPass) {
  api("kept.append(peer)", "if count == 60: raise SystemExit");
  EXPECT_THAT(run(std::string("--set 'check=[leaks]'") + kRepeated).out,
              AllOf(HasSubstr("api may leak sockets to payments"), HasSubstr("UNKNOWN")));
  api("pass");
  EXPECT_THAT(
      run("--set 'check=[server_errors]' --set promise.recovery=60s --set network.loss=0.01%").out,
      AllOf(HasSubstr("would explain any error"), HasSubstr("UNKNOWN")));
}

TEST_F(EverydayBugs, RetriesWithoutAPauseExceedTheObjectiveAlsoInASwarm) {
  const std::string outage =
      " --experiment '{ sigkill: payments, for: 2s }' --set network.latency=2ms --set "
      "with.processing=0s";
  api("pass", "while status != 200: status = call()");
  EXPECT_THAT(run(outage), Ends(0, "api floods payments with retries"));
  EXPECT_THAT(run("--set slo.amplification=50" + outage + outage),
              AllOf(Ends(1, "api floods payments"), Not(Ends(1, "episode 1 passed"))));
  api("time.sleep(0.2)", "while status != 200: status = call()");
  EXPECT_THAT(run("--set slo.amplification=50" + outage + outage), Ends(0, "episode 1 passed"));
}

TEST_F(EverydayBugs, OneConnectionWithoutACallForEachRequestIsNoStorm) {
  api("global call; call = lambda: socket.create_connection(('payments', 80)).close() or 200");
  EXPECT_THAT(run("--set slo.amplification=3 --set 'chaos=[{ at: 3s, lose_request: PUT }]'"),
              Ends(0, "pass slo"));
}

TEST_F(EverydayBugs, AFailedConnectionIsNotTakenForARequestOfTheSetUp) {
  SEEDBED_NEEDS("curl");
  api("pass");
  command("first_login", "curl -s api/login");
  command("parallel_driver_get", "curl -s api/cart; true");
  const Outcome ran = run(
      "--set 'workload={ kind: commands, folder: tests, think: 100ms }' --set promise.serving=all "
      "--set 'groups[1].command=sh -c \"sleep 1; exec python3 -SB /project/api.py\"' "
      "--set 'chaos=[{ at: 4s, sigkill: api, for: 10ms }]'");
  EXPECT_THAT(ran, Ends(0, "pass recovery"));
  EXPECT_LT(time_of("c1", "starting", /*is_last=*/true), 14) << "it has waited for another login";
}

TEST_F(EverydayBugs, TheCallerSeesEachFailureOfHttp) {
  api("pass");
  for (const auto& [fault, seen] :
       {std::pair{"hang_request: PUT", "error: timed out"},  // TCP's own timeout has an errno.
        {"truncate_reply: PUT", "\\nabcd'"},
        {"fail_request: PUT, status: 429, retry_after: 3s", "Retry-After: 3\\r"},
        {"fail_request: PUT, status: 401", "HTTP/1.1 401"}}) {
    const Outcome ran =
        run(std::string("--set with.split=0% --set 'chaos=[{ at: 3s, ") + fault + " }]'");
    EXPECT_EQ(ran.code, 0) << ran.out;
    EXPECT_THAT(log("api"), HasSubstr(seen));
  }
  EXPECT_THAT(run("--experiment '{ fail_request: PUT, status: 200 }'"), Ends(2, "400 to 599"));
  EXPECT_THAT(call("experiments"), AllOf(Ends(0, "401"), Ends(0, "repeated 503")));
}

TEST_F(EverydayBugs, RedisKeepsItsConnectionAfterAnError) {
  SEEDBED_NEEDS("redis-server");
  command("singleton_driver_set",
          "sleep 2; printf 'SET a 1\\nMULTI\\nSET a 2\\nINCR a\\nEXEC\\nINCRBY a 4711\\n' | "
          "redis-cli -h db");
  scenario(R"(groups: [{ name: db, like: redis }]
with: { split: 0%, warmup: 1s }
workload: { kind: commands, folder: tests }
chaos: [{ at: 1s, fail_request: SET, status: oom, times: 2 }]
)");
  run();
  EXPECT_THAT(log("c1"),
              AllOf(HasSubstr(" OOM injected"), HasSubstr("EXECABORT"), HasSubstr("4711")));
}

/// The name of the instance makes `tools/test --servers` install PostgreSQL.
class ErrorsOfDebianServers : public ApplicationTest,
                              public ::testing::WithParamInterface<const char*> {};
INSTANTIATE_TEST_SUITE_P(Forged, ErrorsOfDebianServers, ::testing::Values("servers_postgres_40001"),
                         [](const auto& test) { return std::string(test.param); });

TEST_P(ErrorsOfDebianServers, PostgresAbortsATransactionThatFailsToSerialize) {
  SEEDBED_NEEDS("psql");
  command("singleton_driver_insert", R"(sleep 2; psql -h db -U postgres -v VERBOSITY=sqlstate <<END
CREATE TABLE t (i int);
BEGIN; INSERT INTO t VALUES (1); SELECT 1; ROLLBACK;
BEGIN; INSERT INTO t VALUES (2); COMMIT;
SELECT 4711 + count(*) FROM t;
END)");
  scenario(R"(groups: [{ name: db, like: postgres }]
with: { split: 0% }
duration: 6s
workload: { kind: commands, folder: tests }
chaos:
  - { at: 2s, fail_request: INSERT, status: 40001 }
  - { at: 2s, fail_request: COMMIT, status: 40001 }
)");
  run();
  EXPECT_THAT(log("c1"), ::testing::ContainsRegex("40001.*25P02.*40001.* 4711"));
}

TEST(Forgery, AnExecuteIsReplacedUpToItsSyncAndAPartOfOneIsNot) {
  using namespace std::string_literals;
  const std::string bind = "B\0\0\0\5x"s, execute = "E\0\0\0\5y"s, sync = "S\0\0\0\4"s;
  const traffic::Exchange commit = {.protocol = "PostgreSQL", .route = "COMMIT", .sent_at = {}};
  const std::string batch = bind + execute + bind + execute + sync;
  EXPECT_THAT(traffic::with_failing_request(batch, 1, 2, commit, "40001").value(),
              AllOf(::testing::StartsWith(bind + execute + bind + "Q"), HasSubstr("ROLLBACK; DO"),
                    ::testing::EndsWith("'40001'; END$$\0"s)));
  for (std::size_t size = 0; size < batch.size(); ++size)
    EXPECT_FALSE(traffic::with_failing_request(batch.substr(0, size), 1, 2, commit, "40001"));
}

TEST(Forgery, DamagedCommandsAreLeftAloneOrReplacedAsAWhole) {
  const traffic::Exchange set = {.protocol = "Redis", .route = "SET", .sent_at = {}};
  const std::string command = "*2\r\n$3\r\nSET\r\n$10\r\n0123456789\r\n";
  const std::string forged = traffic::with_failing_request(command, 0, 1, set, "OOM").value();
  Rng rng(1);
  for (int i = 0; i < 10'000; ++i) {
    std::string bytes = command;
    const char noise = "*$\r\n-09"[rng.below(7)];
    const std::size_t at = rng.below(bytes.size()), removed = rng.below(3);
    bytes.replace(at, removed, rng.below(25), noise);
    ASSERT_EQ(traffic::with_failing_request(bytes, 0, 1, set, "OOM").value_or(forged), forged);
  }
}

}  // namespace
}  // namespace seedbed::testing
