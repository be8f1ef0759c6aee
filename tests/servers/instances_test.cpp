// Instances that are paused, or broken where no client calls them directly.
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

class Instances : public ApplicationTest {
 protected:
  static constexpr int kHangs = 0;

  /// The proxy calls the instances in turn, and hides the failure of one by calling the next. After
  /// a restart, an instance responds with this status.
  void behind_proxy(int status, const std::string& workload, const std::string& more = "") const {
    write("proxy.py", R"py(
import _socket as S, os, time
listener, turn, ejected = S.socket(), 0, {}
backends = os.environb[b"BACKENDS"].split()
listener.bind(("", 80)), listener.listen()
while True:
    peer = S.socket(fileno=listener._accept()[0])
    request, reply = peer.recv(999), b""
    turn = -1 if "PREFERS_FIRST" in os.environ else turn
    for _ in range(2):
        turn = (turn + 1) % len(backends)
        if time.monotonic() < ejected.get(turn, -1e9): continue
        backend = S.socket()
        backend.settimeout(0.2)
        try:
            backend.connect((backends[turn], 80)), backend.sendall(request)
            reply = backend.recv(999)
        except OSError: pass
        backend.close()
        if reply[9:12] == b"200": break
        ejected[turn] = time.monotonic() + int(os.environ["EJECTS"])
    peer.sendall(b"HTTP/1.1 200 X\r\n\r\n"), peer.close()
)py");
    command("parallel_driver_get",
            R"(bash -c 'exec 3<>/dev/tcp/proxy/80
echo -en "GET / HTTP/1.1\r\n\r\n" >&3; read -r <&3')");
    scenario(R"(
with: { split: 0%, recovery: 1s, warmup: 500ms, env: { BACKENDS: api-1 api-2, EJECTS: 0 } }
groups:
  - { name: proxy, command: python3 -SB proxy.py }
  - name: api
    count: 2
    command: test -e up && s=')" +
             (status == kHangs ? "--delay-ms 99000" : "--status " + std::to_string(status)) +
             R"('; touch up; exec /.seedbed/http stub $s
duration: 4s
chaos: [{ at: 3s, sigkill: api-1, for: 10ms }]
workload: )" +
             workload + "\n" + more);
  }
  void stubs(const std::string& more) const {
    scenario(
        "groups: [{ name: api, like: stub }]\nduration: 6s\n"
        "workload: { kind: http, requests: 'POST api/orders/{id}', within: 3s }\n" +
        more);
  }
  static constexpr const char* kRounds =
      "{ kind: http, requests: GET proxy/, within: 1s, think: 600ms }";
  static constexpr const char* kDrivers = "{ kind: commands, folder: tests, think: 300ms }";
};

TEST_F(Instances, OneThatStaysBrokenBehindAProxyDoesNotPass) {
  behind_proxy(500, kRounds, "promise: { serving: all }");
  EXPECT_THAT(run(), Ends(1, "request to api-1 succeeded"));
  behind_proxy(500, kRounds);
  EXPECT_THAT(run(), Ends(3, "request to api-1 succeeded"));
  for (const int status : {500, kHangs}) {
    behind_proxy(status, kDrivers);
    EXPECT_THAT(run(), Ends(3, "requests to api-1 failed in a row"));
  }
}

TEST_F(Instances, ABackupHidesAPrimaryOnlyIfThatDeclines) {
  const std::string options = "--set with.env.PREFERS_FIRST=1";
  for (const char* workload : {kRounds, kDrivers}) {
    behind_proxy(500, workload);
    EXPECT_THAT(run(options), Ends(3, "to api-1"));
    EXPECT_THAT(run(options + " --set with.env.EJECTS=9 --set 'chaos[0].for=900ms'"),
                Ends(3, "to api-1"));
    behind_proxy(503, workload);
    EXPECT_THAT(run(options), Ends(0, "PASS"));
  }
}

TEST_F(Instances, OneThatOnlyRejectsRequestsAfterTheFaultsDoesNotPass) {
  behind_proxy(404, kRounds, "promise: { serving: all }");
  EXPECT_THAT(run(), Ends(1, "request to api-1 succeeded"));
}

TEST_F(Instances, APrimaryThatListenedBesideItsBackupMustListenAgain) {
  behind_proxy(200, kRounds);
  EXPECT_THAT(
      run("--set with.env.PREFERS_FIRST=1 --set 'groups[1].command=test -e up && exec sleep 999; "
          "touch up; exec /.seedbed/http stub'"),
      Ends(3, "to api-1"));
}

TEST_F(Instances, TheAuditWaitsForOneThatAProxyHasEjected) {
  const std::string options =
      "--set with.env.EJECTS=12 --set 'chaos[0].for=900ms' --set workload.think=300ms";
  behind_proxy(500, kRounds);
  EXPECT_THAT(run(options), Ends(3, "request to api-1 succeeded"));
  behind_proxy(200, kRounds, "promise: { serving: all }");
  EXPECT_THAT(run(options), Ends(0, "PASS"));
  EXPECT_THAT(run(options + " --set with.env.EJECTS=999"),
              Ends(3, "it has served none since the faults"));
}

TEST_F(Instances, AFallbackDoesNotHideTheOnlyOne) {
  const std::string options =
      "--set with.env.BACKENDS=api --set 'groups[1].count=1' --set 'chaos[0].sigkill=api'";
  behind_proxy(500, kDrivers);
  EXPECT_THAT(run(options), Ends(3, "requests to api failed in a row"));
  behind_proxy(200, kDrivers);
  EXPECT_THAT(run(options), Ends(0, "PASS"));
}

TEST_F(Instances, TheHostOfARouteSelectsOneService) {
  behind_proxy(500, kDrivers,
               "promise: { serving: any }\nslo: { route: GET /, success_rate: 100% }");
  EXPECT_THAT(run("--set duration=6s"), Ends(1, "success_rate was"));
  EXPECT_THAT(run("--set duration=6s --set 'slo.route=GET http://proxy:80/'"), Ends(0, "PASS"));
}

TEST_F(Instances, CurlMayPassOverAStandby) {
  SEEDBED_NEEDS("curl");
  command("parallel_driver_get", "curl -s http://api/");
  scenario(R"(
groups:
  - name: api
    count: 2
    command: test $NODE = api-1 && exec /.seedbed/http stub; exec sleep 999
duration: 6s
slo: { route: GET /, success_rate: 100% }
workload: { kind: commands, folder: tests, think: 500ms })");
  EXPECT_THAT(run(), Ends(0, "success_rate 100%"));
}

TEST_F(Instances, AProxyPassesIfTheyRecoverOrOneIsEnough) {
  for (const char* workload : {kRounds, kDrivers}) {
    behind_proxy(200, workload, "promise: { serving: all }");
    EXPECT_THAT(run(), Ends(0, "PASS")) << workload;
    behind_proxy(500, workload, "promise: { serving: any }");
    EXPECT_THAT(run(), Ends(0, "PASS")) << workload;
  }
}

TEST_F(Instances, TheObjectivesOfARouteSeeAPause) {
  stubs("slo: { route: POST /orders, success_rate: 99%, p99: 200ms }");
  EXPECT_THAT(run(), Ends(0, "success_rate 100%"));
  const std::string pause = "--set 'chaos=[{at: 3s, pause: api, for: 2s}]'";
  EXPECT_THAT(run(pause), Ends(1, "p99 was 1."));
  EXPECT_THAT(run(pause + " --set workload.timeout=300ms"), Ends(1, "success_rate was"));
}

TEST_F(Instances, TheLastRequestPassesOverOneThatStaysPaused) {
  stubs(
      "promise: { serves_through: [pause], survives: 1, recovery: 1s }\n"
      "chaos: [{ at: 4s, pause: api-1, persists: true }]");
  EXPECT_THAT(call("sweep", "--seeds 1..4 --jobs 1 --set 'groups[0].count=2'"),
              Ends(0, "4 passed"));
}

TEST_F(Instances, OneWhoseClockBeginsBelowZeroTakesItsInput) {
  stubs("with: { processing: 10ms }\nclocks: { skew: 100s }");
  EXPECT_THAT(call("sweep", "--seeds 1..6 --jobs 1 --set duration=3s"), Ends(0, "6 passed"));
}

}  // namespace
}  // namespace seedbed::testing
