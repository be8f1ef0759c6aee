// Groups of real servers as the services of an application.
#include "sim/servers/spec/service_catalogue.h"
#include "tests/servers/application.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class AppServices : public ApplicationTest {
 protected:
  void services(const std::string& groups, const std::string& rest = "duration: 4s") const {
    command("singleton_driver_wait", "sleep 1");
    scenario("groups:\n" + groups + "\nworkload: { kind: commands, folder: tests }\n" +
             kCallsNothing + rest);
  }
};

TEST_F(AppServices, EachHasItsOwnCommandEnvironmentAndNames) {
  write("who.sh",
        "echo $1 $NODE $(uname -n) $A $B of $NODES; getent hosts db api-2; exec sleep 99");
  services(R"(
  - { name: db, command: sh who.sh first, env: [B=own] }
  - { name: api, count: 2, command: sh who.sh second, env: { A: 7 } })",
           "duration: 4s\nwith: { env: { A: common, B: common } }\n"
           "chaos: [{ at: 2.5s, terminate: api-2, for: 1s }]");
  EXPECT_THAT(run(), Ends(0, "sigkill api-2 for"));
  EXPECT_THAT(log("db"), HasSubstr("first db db common own of db"));
  EXPECT_THAT(log("api-2"), AllOf(HasSubstr("second api-2 api-2 7 common of api-1 api-2"),
                                  HasSubstr("127.0.1.1"), HasSubstr("127.0.1.3")));
}

TEST_F(AppServices, TheNameOfSeveralInstancesLeadsToEachOfThem) {
  services("  - { name: api, count: 3, command: sleep 99 }");
  command("singleton_driver_wait",
          "for i in $(seq 30); do getent ahostsv4 api | head -n 1; sleep 0.01; done");
  ASSERT_EQ(run().code, 0);
  EXPECT_THAT(log("c1"),
              AllOf(HasSubstr("127.0.1.1"), HasSubstr("127.0.1.2"), HasSubstr("127.0.1.3")));
}

TEST_F(AppServices, EachConditionOfADependencyIsAwaited) {
  services(R"(
  - name: db
    command: sleep 0.6; touch up; exec sleep 99
    healthcheck: { test: [CMD, test, -f, up], timeout: 1s }
  - { name: eager, command: echo began; exec sleep 99, depends_on: [db] }
  - name: migrate
    command: echo began; sleep 0.3
    depends_on: { db: { condition: service_healthy } }
  - name: api
    command: echo began; exec sleep 99
    depends_on: { migrate: service_completed_successfully })");
  EXPECT_THAT(run(), Ends(0, "migrate completed 1 0"));
  EXPECT_GT(time_of("eager", "began"), 0);
  EXPECT_LT(time_of("eager", "began"), 0.6);
  EXPECT_GT(time_of("migrate", "began"), 0.6);
  EXPECT_GT(time_of("api", "began"), time_of("migrate", "began") + 0.29);
}

TEST_F(AppServices, FaultsAndCommandsWaitForASlowService) {
  services("  - { name: db, command: sleep 4; touch up; exec sleep 99, healthcheck: test -f up }",
           "duration: 8s\nchaos: [{ at: 3s, crash: db, for: 100ms }]");
  EXPECT_THAT(run(), Ends(0, "the services waited for 2."));
  EXPECT_GE(time_of("c1", "starting"), time_of("db", "has passed"));
  EXPECT_LT(time_of("c1", "starting"), 2.1);
  // The file was never synced, so only the end of the warm-up has made it durable.
  EXPECT_GT(time_of("db", "has passed", true), 3);
  EXPECT_LT(time_of("db", "has passed", true), 4);
}

TEST_F(AppServices, OneThatCannotStartIsNamedWithItsReason) {
  services(R"(
  - { name: api, command: sleep 99, depends_on: { db: service_healthy } }
  - { name: db, command: sleep 99, healthcheck: echo no tables; false })");
  EXPECT_THAT(run(), AllOf(Ends(2, "db did not pass its health check"), Ends(2, "no tables")));
  services("  - { name: db, command: sleep 99, healthcheck: { test: sleep 9, timeout: 200ms } }");
  EXPECT_THAT(run(), Ends(2, "The health check last timed out"));
  services(R"(
  - { name: migrate, command: echo bad column; exit 3 }
  - { name: api, command: sleep 99, depends_on: { migrate: service_completed_successfully } })");
  EXPECT_THAT(run(), AllOf(Ends(2, "migrate cannot start"), Ends(2, "bad column")));
}

TEST_F(AppServices, OneThatStaysUnhealthyAfterAFaultFails) {
  write("db.sh", "[ -f lock ] || touch /tmp/up; touch lock; exec sleep 999");
  const std::string db = "  - { name: db, command: sh db.sh, healthcheck: test -f /tmp/up }";
  services(db, "duration: 4s\nchaos: [{ at: 2.5s, crash: db, for: 100ms }]");
  EXPECT_THAT(run(), Ends(1, "db has not passed its health check since its start at 2.6"));
  services(db, "duration: 4s\nchaos: [{ at: 2.5s, terminate: db, for: 100ms }]");
  EXPECT_THAT(run(), Ends(0, "healthy"));
}

TEST_F(AppServices, ClientsCallOnlyTheNamedOnes) {
  write("adapter.py", R"(
import sys
from seedbed_adapter import serve
class Client:
    def __init__(self, node): print("calls", node, file=sys.stderr)
    def echo(self, echo): return echo
    def close(self): pass
serve(Client))");
  scenario(R"(
with: { client: python3 adapter.py }
groups:
  - { name: db, command: sleep 99 }
  - { name: api, count: 2, command: sleep 99 }
  - { name: worker, command: sleep 99 }
duration: 3s
settle: 1s
workload: { kind: echo, clients: 4, servers: api })");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("c1") + log("c2") + log("c3") + log("c4"),
              AllOf(HasSubstr("calls api-1"), HasSubstr("calls api-2"), Not(HasSubstr("calls db")),
                    Not(HasSubstr("calls worker"))));
}

TEST_F(AppServices, TheExampleLosesJobsUnlessItsWorkersStopGracefully) {
  if (shell("command -v redis-server").code != 0) GTEST_SKIP() << "no redis-server";
  const std::string command =
      "run " + source_dir() + "/scenarios/applications/jobs/deployment.yaml";
  EXPECT_THAT(seedbed(command), Ends(1, "never finished"));
  EXPECT_THAT(seedbed(command + " --set with.env.GRACEFUL=yes"), Ends(0, "PASS"));
}

TEST_F(AppServices, MistakesAreRefusedByName) {
  const std::pair<const char*, const char*> kCases[] = {
      {"{ name: a, command: x, depends_on: [bd] }, { name: db, command: x }", "unknown service"},
      {"{ name: a, command: x, depends_on: b }, { name: b, command: x, depends_on: a }",
       "depends on itself"},
      {"{ name: a, command: x, depends_on: { b: service_healthy } }, { name: b, command: x }",
       "has no `healthcheck`"},
      {"{ name: a, command: x }, { name: b }", "groups[1].command: missing"},
      {"{ name: a, count: 2, command: x }, { name: a-1, command: x }", "'a-1' is taken"},
      {"{ name: a, like: postgress }", "did you mean 'postgres'"},
      {"{ name: a, like: redis, command: nginx }", "expected options of redis-server"},
      {"{ name: a, like: redis, init: app.yaml }", "requires `like: postgres`"},
      {"{ name: a, like: postgres, init: none.sql }", "no such file"},
      {"{ name: a, command: x, env: [A] }", "expected NAME=VALUE"},
      {"{ name: a, command: x, healthcheck: { retries: 3 } }", "healthcheck.test: missing"}};
  for (const auto& [groups, message] : kCases) {
    scenario(std::string("groups: [") + groups + "]");
    EXPECT_THAT(call("validate"), Ends(2, message));
  }
  write("app.yaml", "protocol: raft\ngroups: [{ name: a, command: x }]");
  EXPECT_THAT(call("validate"), Ends(2, "requires `protocol: servers`"));
}

/// A server that is not installed must say how to install it.
TEST_F(AppServices, EachOfTheCatalogueRecoversFromACrashAndAStop) {
  for (const detail::CatalogueService& known : detail::service_catalogue()) {
    if (known.name != "redis" && known.name != "postgres" && known.name != "etcd") continue;
    services("  - { name: db, like: " + std::string(known.name) + " }", R"(
duration: 12s
chaos: [{ at: 2.5s, crash: db, for: 100ms }, { at: 8s, stop: db, for: 100ms }])");
    const Outcome outcome = run();
    if (outcome.code == 2) {
      EXPECT_THAT(outcome, Ends(2, std::string(known.field("installation"))));
    } else {
      EXPECT_THAT(outcome, Ends(0, "healthy"));
      EXPECT_GT(time_of("db", "has passed", true), 8) << known.name;
    }
  }
}

}  // namespace
}  // namespace seedbed::testing
