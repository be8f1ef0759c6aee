// Episodes, and the table of experiments that a swarm runs as episodes.
#include <fmt/format.h>

#include "sim/check/temporal/point_pattern.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/servers/search/experiments.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using detail::Experiment;
using detail::Pilot;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Episodes : public ApplicationTest {
 protected:
  /// A set that takes a second to start, and creates a file at its first use.
  Episodes() {
    std::filesystem::copy(source_dir() + "/tests/findings/first-use", folder_ / "",
                          std::filesystem::copy_options::recursive);
  }
  void store(const std::string& chaos, int atomic = 1) const {
    scenario(
        fmt::format("with: {{ command: echo booting; sleep 0.9; python3 -SB server.py, client: "
                    "python3 -SB adapter.py,\n"
                    "        warmup: 1s, recovery: 3s, env: {{ ATOMIC: {} }} }}\nnodes: "
                    "1\nduration: 8s\nsettle: 2s\n"
                    "workload: {{ kind: set, clients: 1 }}\nchaos: [{}]",
                    atomic, chaos));
  }
};

TEST_F(Episodes, EachBeginsWhenTheServiceWorksAgain) {
  store(
      "{ episode: 7, terminate: n1, for: 10ms }, { episode: 2, at: 500ms, pause: n1, for: 100ms },"
      "{ episode: 2, at: 200ms, crash: it, for: 10ms }");
  const Outcome outcome = run("--verify");
  EXPECT_THAT(outcome, AllOf(Ends(0, "1.500s pause n1"), Ends(0, "1.700s crash n1")));
  EXPECT_GT(time_of("n1", "booting", true), 1.7 + 0.9 + 0.1);
  EXPECT_LT(time_of("n1", "booting", true), 1.7 + 0.9 + 1.5);
}

TEST_F(Episodes, OneWhoseConditionDoesNotHoldIsPassedOver) {
  store(R"({ episode: 1, after: reaches "^write /data/lo$", wait: 1s, crash: it, optional: true },
           { episode: 1, kill: n1, optional: true },
           { episode: 2, after: reaches "after sync /data/log", terminate: it, for: 10ms })");
  EXPECT_THAT(run(),
              AllOf(Ends(0, "PASS"), Not(Ends(0, "crash n1")), Not(Ends(0, "permanently n1"))));
  EXPECT_NEAR(time_of("n1", "booting", true), 2.1, 0.1);
}

TEST_F(Episodes, AServiceThatStaysDownIsStruckNoMoreAndShrinkKeepsThatEpisode) {
  store(R"({ episode: 1, after: reaches "^write /data/format$", terminate: it, for: 10ms },
           { episode: 2, wipe: n1, for: 10ms, optional: true })",
        0);
  EXPECT_THAT(run(), AllOf(Ends(1, "unknown format"), Not(Ends(1, "wipe n1"))));
  const std::string small = folder_ / "small.yaml";
  EXPECT_THAT(call("shrink", "--runs 6 -o " + small), Ends(0, "reproduces the failure"));
  EXPECT_THAT(slurp(small), AllOf(HasSubstr("/data/format"), Not(HasSubstr("wipe"))));
}

TEST_F(Episodes, ASwarmStrikesAtTheFirstUseAndSaysWhatItHasTried) {
  store("", 0);
  EXPECT_THAT(call("sweep", "--swarm --seeds 7001..7040 --until-failure"),
              Ends(1, "unknown format"));
  store("");
  const std::string database = folder_ / "a.db";
  const Outcome sweep = call("sweep", "--swarm --seeds 7001..7002 --out " + database);
  EXPECT_THAT(sweep, Ends(0, "experiments: "));
  const std::string tried = sweep.out.substr(sweep.out.find("experiments: "), 45);
  EXPECT_THAT(tried, Not(HasSubstr(": 0 passed")));
  EXPECT_THAT(seedbed("merge " + folder_ / "b.db" + " " + database).out, HasSubstr(tried));
}

TEST(EpisodesInScenarios, MistakesAreRefused) {
  const std::string servers = "protocol: servers\nwith: { command: db }\n";
  for (const auto& [text, error] : std::vector<std::pair<std::string, std::string>>{
           {"protocol: raft\nchaos: [{ episode: 1, crash: n1 }]", "requires `protocol: servers`"},
           {"protocol: raft\npromise: { faults: minority }", "requires `protocol: servers`"},
           {servers + "chaos: [{ episode: 1, every: 1s, crash: n1 }]", "cannot be combined"},
           {servers + "chaos: [{ at: 1s, wait: 1s, crash: n1 }]", "requires `episode`"},
           {servers + "promise: { repair: mend }", "does not declare 'mend'"}}) {
    const ReadResult read = read_scenario("s.yaml", text, {});
    ASSERT_FALSE(read.errors.empty()) << text;
    EXPECT_THAT(read.errors[0].text(), HasSubstr(error));
  }
}

TEST(PointPatterns, AreAnchoredOnRequest) {
  EXPECT_TRUE(matches_point("sync /data/db", "sync /data/db-wal"));
  EXPECT_FALSE(matches_point("sync /data/db$", "sync /data/db-wal"));
  EXPECT_FALSE(matches_point("^link /a", "unlink /a"));
  EXPECT_FALSE(matches_point("sync /a", "after sync /a"));
  EXPECT_TRUE(matches_point("^after sync /a$", "after sync /a"));
}

TEST_F(Episodes, AReplayTakesThePilotThatItsCommandNames) {
  store("", 0);
  const std::string cache = "XDG_CACHE_HOME=" + folder_ / "cache", file = folder_ / "app.yaml";
  seedbed("sweep " + file + " --swarm --seeds 1..1 --out " + folder_ / "a.db", cache);
  const std::string id =
      std::filesystem::directory_iterator(folder_ / "cache/seedbed/pilots")->path().filename();
  const std::string replay = "run " + file + " --swarm --seed 4 --pilot " + id;
  store("", 1);
  std::filesystem::remove_all(folder_ / "cache");
  EXPECT_THAT(seedbed(replay, cache).err, HasSubstr("a new one differs"));
  seedbed("merge " + folder_ / "b.db" + " " + folder_ / "a.db", cache);
  EXPECT_THAT(seedbed(replay, cache).err, Not(HasSubstr("a new one differs")));
}

TEST_F(Episodes, APauseOutlastsTheTimeoutThatAServiceSets) {
  write("wait.py",
        "import select, socket\nwhile True: select.select([socket.create_server(('', 0))], [], [], "
        "7)");
  scenario(
      "groups: [{ name: api, command: python3 -SB wait.py }]\nworkload: { kind: commands, command: "
      "sleep 60 }");
  const auto application = open_scenario(folder_ / "app.yaml", {});
  Simulation pilot_run(detail::pilot_scenario(*application));
  const Pilot pilot = detail::run_pilot(pilot_run);
  EXPECT_GT(pilot.timeout, 6_s);
  EXPECT_THAT(
      detail::experiments_of(*application, pilot),
      ::testing::Contains(::testing::Field(&Experiment::fault, "pause beyond the timeouts")));
}

}  // namespace
}  // namespace seedbed::testing
