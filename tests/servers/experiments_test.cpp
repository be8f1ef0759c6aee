// Experiments with an audit of their own, and the sweeps that search with them.
#include <nlohmann/json.hpp>

#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Experiments : public ApplicationTest {
 protected:
  static constexpr const char* kStore = "tests/findings/checkpoint/scenario.yaml";
  static constexpr const char* kKill = " --experiment '{ sigkill: api, for: 10ms }'";
  static constexpr const char* kPause = " --experiment '{ pause: api, for: 2s }'";

  /// After a pause, this service fails every request until it is restarted.
  void fragile_service(const std::string& workload) const {
    write("api.py", R"(import socket, time
server = socket.create_server(("", 80))
server.settimeout(0.2)
status, last = b"200", time.monotonic()
while True:
    if time.monotonic() - last > 0.7: status = b"500"
    last = time.monotonic()
    try:
        with server.accept()[0] as client:
            client.recv(999)
            client.sendall(b"HTTP/1.0 " + status + b" x\r\nContent-Length: 0\r\n\r\n")
    except OSError: pass
)");
    scenario(
        "groups: [{ name: api, command: python3 -SB api.py }]\npromise: { recovery: 3s }\n"
        "workload: " +
        workload);
  }
  static nlohmann::json sweep(const std::string& options) {
    const Outcome swept = seedbed(std::string("sweep --json --swarm ") + kStore + " " + options);
    EXPECT_NE(swept.out, "") << swept.err;
    return nlohmann::json::parse(swept.out);
  }
  static std::ptrdiff_t count(const nlohmann::json& swept, const std::string& outcome) {
    return std::ranges::count_if(swept["scenarios"][0]["search"]["rows"],
                                 [&](const auto& row) { return row["outcome"] == outcome; });
  }
};

TEST_F(Experiments, ALaterRestartHealsNothingWithHttpOrTestCommands) {
  SEEDBED_NEEDS("curl");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_get", "curl -fs api");
  for (const char* workload : {"{ kind: http, requests: 'GET http://api/' }",
                               "{ kind: commands, folder: tests, clients: 1 }"}) {
    fragile_service(workload);
    EXPECT_THAT(run(std::string(kKill) + kKill), Ends(0, "the audits up to episode 1 passed"));
    EXPECT_THAT(run(std::string(kKill) + kPause + kKill), Ends(1, "ended in episode 2"));
  }
}

TEST_F(Experiments, TheDriversResumeAfterAnAuditThatOutlastsSettle) {
  SEEDBED_NEEDS("curl");
  fragile_service("{ kind: commands, folder: tests, clients: 1 }");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_get", "sleep 6; curl -fs api");
  std::string options = "--set tie_break=random";
  for (int i = 0; i < 8; ++i) options += kKill;
  EXPECT_THAT(run(options), Ends(0, "the audits up to episode 7 passed"));
}

TEST_F(Experiments, ASweepReportsTheFailingOneAloneAndItsCommandNeedsNoJournal) {
  fragile_service("{ kind: http, requests: 'GET http://api/' }");
  const auto swept = nlohmann::json::parse(
      seedbed("sweep --swarm --seeds 1..9 --until-failure -j1 --json " + folder_ / "app.yaml").out);
  const std::string replay = swept["failures"].at(0)["command"];
  EXPECT_GT(count(swept, "passed"), 0);
  EXPECT_THAT(replay, HasSubstr("--experiment '[{ pause: api"));
  EXPECT_EQ(replay.find("--experiment"), replay.rfind("--experiment"));
  EXPECT_EQ(shell("XDG_CACHE_HOME=" + folder_ / "none" + " " + replay).code, 1);
}

TEST_F(Experiments, AnAuditThatDestroysItsSubjectGetsABootOfItsOwn) {
  SEEDBED_NEEDS("curl");
  fragile_service(
      "{ kind: commands, folder: tests, clients: 1 }\n"
      "swarm: [{ chance: 100%, without: [pause, drop] }]");
  command("parallel_driver_get", "curl -s api; true");
  command("eventually_once", "mkdir audited && curl -fs api");
  EXPECT_THAT(call("sweep", "--swarm --seeds 1..2"), Ends(0, "experiments: 2 passed"));
}

TEST_F(Experiments, LatentDamageShowsInTheSecondAudit) {
  const std::string torn =
      std::string("run ") + kStore + R"( --set with.env.BUG=latent --experiment '[
      { after: reaches "after sync /data/log", pause: it, for: 1ms },
      { after: reaches "write /data/log", occurrence: 2, sigkill: it, for: 10ms })";
  EXPECT_EQ(seedbed(torn + "]'").code, 0);
  const Outcome twice = seedbed(torn + ", audit, { sigkill: it, for: 10ms }]' --verify");
  EXPECT_EQ(twice.code, 1) << twice.out << twice.err;
  EXPECT_THAT(twice.out, HasSubstr("lost"));
}

TEST_F(Experiments, PointsBeyondThePilotBecomeRowsAlsoAfterAnotherFault) {
  EXPECT_THAT(seedbed(std::string("experiments ") + kStore).out,
              AllOf(HasSubstr("sync /data/log"), Not(HasSubstr("snapshot"))));
  for (const auto& [bug, point] :
       {std::pair{"snapshot", "/data/snapshot"}, {"repair", "/data/log"}}) {
    const auto swept =
        sweep(std::string("--seeds 1..99 -j1 --until-failure --set promise.faults=minority "
                          "--set with.env.BUG=") +
              bug);
    EXPECT_THAT(swept["failures"].at(0)["command"].get<std::string>(), HasSubstr(point));
  }
}

TEST_F(Experiments, ResultsDoNotDependOnJobsAndALaterSweepGoesOn) {
  const std::string first = folder_ / "first.db";
  const auto alone = sweep("--seeds 1..6 --jobs 1 --out " + first);
  EXPECT_EQ(alone["verdict"], "pass");
  EXPECT_EQ(sweep("--seeds 1..6 --jobs 6")["scenarios"], alone["scenarios"]);
  const auto listed = nlohmann::json::parse(seedbed("experiments --json " + first).out);
  EXPECT_EQ(listed["scenarios"][0]["search"], alone["scenarios"][0]["search"]);

  const auto later = sweep("--seeds 1..1 --set with.env.OTHER=1 --journal " + first);
  EXPECT_GE(later["scenarios"][0]["search"]["tried_earlier"], count(alone, "passed") - 2);
  EXPECT_GT(count(sweep("--seeds 1..7 --resume --out " + first), "passed"), count(alone, "passed"));
}

TEST_F(Experiments, MistakesInTheOptionAreRefused) {
  const std::string store = std::string("run ") + kStore + " --experiment ";
  for (const auto& [line, error] : std::vector<std::pair<std::string, std::string>>{
           {store + "crash", "expected a list of faults"},
           {store + "'[{ crash: n7 }]'", "n7"},
           {store + "'[{ crash: n1 }]' --set chaos=[]", "cannot be combined"},
           {"run scenarios/raft/swarm.yaml --experiment '{ crash: n1 }'", "protocol: servers"}}) {
    const Outcome refused = seedbed(line);
    EXPECT_EQ(refused.code, 2) << line;
    EXPECT_THAT(refused.err, HasSubstr(error));
  }
}

}  // namespace
}  // namespace seedbed::testing
