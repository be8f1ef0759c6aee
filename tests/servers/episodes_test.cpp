// Episodes, and the table of experiments that a swarm runs as episodes.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "sim/check/temporal/point_pattern.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/servers/search/experiments.h"
#include "sim/servers/search/swarm_experiments.h"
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
  EXPECT_THAT(sweep, Ends(0, "triggers were never struck"));
  const std::string tried = sweep.out.substr(sweep.out.find("tried "), 20);
  EXPECT_THAT(tried, Not(HasSubstr("tried 0")));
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

class ExperimentTables : public ::testing::Test {
 protected:
  ExperimentTables() {
    using enum Pilot::Context;
    for (const Pilot::Context context : {kFirstUse, kLoad, kAction, kRecovery}) {
      for (const char* name :
           {"write /data/a", "sync /data/a", "after sync /data/a", "reply 80", "log x", "assert y"})
        pilot_.points.push_back({context, "backup", name, {1}, 2, 1_s, 500_ms});
    }
  }
  static ReadResult read(const std::string& more) {
    return read_scenario("s.yaml",
                         "protocol: servers\nworkload: { kind: kv }\n"
                         "with: { command: db, client: db, actions: { backup: a, mend: b } }\n" +
                             more,
                         {});
  }
  /// Returns the entries of each of these seeds, all of which the scenario must accept.
  std::vector<std::string> entries(const std::string& more, std::uint64_t first,
                                   std::uint64_t count) const {
    const Scenario scenario = read(more).scenario.value();
    std::vector<std::string> all;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
      const auto drawn = detail::draw_experiments(scenario, pilot_, seed, {});
      if (!drawn) continue;
      all.push_back(fmt::format("{}", fmt::join(drawn->entries, ", ")));
      for (const ScenarioError& error :
           read(more + "\nduration: 900s\nchaos: [" + all.back() + "]").errors)
        ADD_FAILURE() << error.text();
    }
    return all;
  }
  static std::string joined(const std::vector<std::string>& all) {
    return fmt::format("{}", fmt::join(all, "\n"));
  }

  Pilot pilot_ = {.load = 4_s, .failover = 1_s, .boot = 1_s, .points = {}};
};

TEST_F(ExperimentTables, AnyRangeOfSeedsBeginsWithTheBasicFaultsAndCoversAllRows) {
  const std::string cluster = "nodes: 3\npromise: { survives: 1 }";
  const std::size_t rows = detail::experiments_of(read(cluster).scenario.value(), pilot_).size();
  for (const std::uint64_t first : {1U, 4U, 987'654U}) {
    EXPECT_THAT(joined(entries(cluster, first, 4)),
                AllOf(HasSubstr("isolate: random"), HasSubstr("crash: random"),
                      HasSubstr("ms, crash: all"), HasSubstr("torn_write: all")));
    const std::string text = joined(entries(cluster, first, 100));
    std::set<std::string> ids;
    for (std::size_t at = 0; (at = text.find("id: swarm-", at + 1)) != text.npos;) {
      if (text.compare(at, 16, "id: swarm-action") != 0) ids.insert(text.substr(at, 18));
    }
    EXPECT_EQ(ids.size(), rows);
  }
}

TEST_F(ExperimentTables, StayWithinThePromise) {
  const std::vector<std::string> minority =
      entries("nodes: 3\npromise: { faults: minority }", 1, 40);
  EXPECT_EQ(minority.size(), 40U) << "no seed has a random schedule";
  EXPECT_THAT(joined(minority),
              AllOf(HasSubstr("crash: it"), Not(HasSubstr("crash: all")),
                    Not(HasSubstr("torn_write: all")), Not(HasSubstr("terminate: ["))));
  EXPECT_THAT(joined(entries("nodes: 3\npromise: { repair: mend }", 1, 4)),
              HasSubstr("at: 1s, action: \"mend\", on: all"));
  const std::string services =
      "groups: [{ name: proxy, command: a }, { name: api, count: 2, command: b }]\n";
  EXPECT_THAT(
      joined(entries(services + "promise: { faults: deployments }", 1, 4)),
      AllOf(HasSubstr("rolling_restart: api"), Not(HasSubstr("proxy")), Not(HasSubstr("crash"))));
  EXPECT_THAT(joined(entries(services, 1, 40)), HasSubstr("terminate: proxy"));
  EXPECT_THAT(joined(entries("groups: [{ name: api, image: shop }]", 1, 12)),
              HasSubstr("rolling_restart: api"));
}

TEST_F(Episodes, AReplayTakesThePilotThatItsCommandNames) {
  store("", 0);
  const std::string cache = "XDG_CACHE_HOME=" + folder_ / "cache", file = folder_ / "app.yaml";
  const std::string swept =
      seedbed("sweep " + file + " --swarm --seeds 1..30 --until-failure", cache).out;
  const std::size_t at = swept.find("--swarm --pilot ");
  ASSERT_NE(at, swept.npos) << swept;
  const std::string replay = "run " + file + " " + swept.substr(at, swept.find('\n', at) - at);
  EXPECT_EQ(seedbed(replay, cache).code, 1);
  store("", 1);
  EXPECT_THAT(seedbed(replay, cache).err, Not(HasSubstr("a new one differs")));
  std::filesystem::remove_all(folder_ / "cache");
  EXPECT_THAT(seedbed(replay, cache).err, HasSubstr("a new one differs"));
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
