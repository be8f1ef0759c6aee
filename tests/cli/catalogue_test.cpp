// The systems of scenarios/servers. Only DebianServers needs them to be installed, and it runs with
// `tools/test --servers`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <sstream>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

std::vector<std::string> catalogue_scenarios() {
  return scenario_files([](const std::string& name) { return name.starts_with("servers/"); });
}

std::string system_of(const std::string& scenario) {
  return *std::next(std::filesystem::path(scenario).begin());
}

std::set<std::string> catalogue_systems() {
  std::set<std::string> systems;
  for (const std::string& scenario : catalogue_scenarios()) systems.insert(system_of(scenario));
  return systems;
}

std::string without_first_line(const std::string& text) { return text.substr(text.find('\n')); }

TEST(NewServerLike, CopiesEveryFileOfEverySystem) {
  const TemporaryFolder folder;
  ASSERT_GE(catalogue_systems().size(), 12U);
  for (const std::string& system : catalogue_systems()) {
    const std::filesystem::path copy = folder / system;
    const Outcome created = seedbed("new server mydb " + copy.string() + " --like " + system);
    ASSERT_EQ(created.code, 0) << created.err;
    EXPECT_THAT(slurp(copy / "scenario.yaml"), ::testing::StartsWith("name: mydb\n"));
    EXPECT_EQ(seedbed("validate " + copy.string() + "/*.yaml").code, 0) << system;
    const std::string original = "servers/" + system + "/";
    for (const auto& entry :
         std::filesystem::directory_iterator(source_dir() + "/scenarios/" + original)) {
      const std::filesystem::path& file = entry.path();
      const std::string name = file.filename();
      if (name.starts_with("issue-") || entry.is_directory()) continue;
      if (file.extension() != ".yaml") {
        EXPECT_EQ(slurp(copy / name), slurp(file)) << file;
        continue;
      }
      const bool is_safe = read(original + name)->expects_pass();
      EXPECT_EQ(without_first_line(slurp(copy / (is_safe ? "scenario.yaml" : "unsafe.yaml"))),
                without_first_line(slurp(file)));
    }
  }
}

TEST(NewServerLike, AcceptsAnyLetterCaseAndTheFullName) {
  const TemporaryFolder folder;
  for (const auto& [typed, system] :
       {std::pair{"ZooKeeper", "zookeeper"}, {"ETCD", "etcd"}, {"PostgreSQL", "postgres"}}) {
    ASSERT_EQ(seedbed("new server mydb " + folder / system + " --like " + typed).code, 0);
    EXPECT_EQ(slurp(folder / system + "/start.sh"),
              slurp(source_dir() + "/scenarios/servers/" + system + "/start.sh"));
  }
}

TEST(NewServerLike, ListsTheChoicesForAnUnknownSystemAndWritesNothing) {
  const TemporaryFolder folder;
  for (const char* typed : {"etc", "../node", "etcd/"}) {
    const Outcome refused = seedbed("new server mydb " + folder / "mydb" + " --like " + typed);
    EXPECT_EQ(refused.code, 2) << typed;
    for (const std::string& system : catalogue_systems()) {
      EXPECT_THAT(refused.err, ::testing::HasSubstr(system)) << typed;
    }
    EXPECT_FALSE(std::filesystem::exists(folder / "mydb"));
  }
}

TEST(NewServerLike, WorksFarFromTheCheckout) {
  const TemporaryFolder folder;
  std::filesystem::copy_file(binary(), folder / "seedbed");
  const Outcome created = shell("cd " + folder / "." + " && ./seedbed new server db --like redis");
  EXPECT_EQ(created.code, 0) << created.err;
  EXPECT_THAT(created.out, ::testing::HasSubstr("db/unsafe.yaml"));
  EXPECT_THAT(slurp(folder / "db/start.sh"), ::testing::HasSubstr("redis-sentinel"));
}

TEST(ServerCatalogue, TheTestsInstallWhatEachScenarioNeeds) {
  const std::regex needs("(apt-get install|micromamba install -c conda-forge) ([^\n}]*)");
  for (const std::string& scenario : catalogue_scenarios()) {
    const std::string text = slurp(source_dir() + "/scenarios/" + scenario);
    for (std::sregex_iterator need(text.begin(), text.end(), needs), end; need != end; ++need) {
      const std::string group = need->str(1).starts_with("apt") ? "servers/" : "conda/";
      const std::string listed =
          "\n" + shell("root=. && . tools/setup.sh && packages " + group + system_of(scenario)).out;
      std::istringstream packages(need->str(2));
      for (std::string package; packages >> package;) {
        EXPECT_THAT(listed, ::testing::HasSubstr("\n" + package + "\n")) << scenario;
      }
    }
  }
}

TEST(ServerCatalogue, TheManualLinksToEveryScenario) {
  const std::string page = slurp(source_dir() + "/tools/guides/servers.md");
  for (const std::string& scenario : catalogue_scenarios()) {
    const std::string link = "](../../scenarios/" + scenario + ")";
    EXPECT_NE(page.find(link), page.npos) << scenario;
  }
}

class DebianServers : public ::testing::TestWithParam<std::string> {
 protected:
  void SetUp() override { SEEDBED_NEEDS("sh"); }

  static Outcome on_scenario(const std::string& command) {
    return shell("'" + binary() + "' " + command + " scenarios/" + GetParam());
  }

  /// `tools/test` can install packages from conda-forge only if the machine has micromamba.
  static bool lacks_conda_package(const Outcome& outcome) {
    return outcome.code == 2 && outcome.err.contains("micromamba install");
  }

  /// A run in which a spinning thread was preempted promises no replay, and must say so.
  static void expect_replay_unless_it_spins() {
    std::set<std::string> digests;
    for (int i = 0; i < 2; ++i) {
      const Outcome run = on_scenario("run --json");
      if (lacks_conda_package(run)) GTEST_SKIP() << run.err;
      ASSERT_LE(run.code, read(GetParam())->expects_pass() ? 0 : 1) << run.out << run.err;
      if (run.out.contains("seemed to spin")) continue;
      EXPECT_THAT(run.out, ::testing::HasSubstr("exact replay expected"));
      digests.insert(nlohmann::json::parse(run.out)["digest"].dump());
    }
    EXPECT_LE(digests.size(), 1U);
  }

  /// A seed of the other systems costs several times as much.
  static int seed_count() {
    const std::set<std::string> cheap = {"etcd", "nats", "postgres", "redis"};
    if (system_of(GetParam()) == "rabbitmq") return 1;
    return cheap.contains(system_of(GetParam())) ? 10 : 3;
  }
};

TEST_P(DebianServers, ReplayExactly) {
  if (system_of(GetParam()) == "mysql") return expect_replay_unless_it_spins();
  const Outcome run = on_scenario("run --verify");
  if (lacks_conda_package(run)) GTEST_SKIP() << run.err;
  EXPECT_THAT(run.out, ::testing::HasSubstr("exact replay verified")) << run.err;
  if (read(GetParam())->expects_pass()) {
    EXPECT_EQ(run.code, 0) << run.out;
  }
}

/// Which seeds fail depends on the versions of the servers, so an unsafe setting gets several.
TEST_P(DebianServers, EndAsTheyExpectAndServeOnEveryMember) {
  const Outcome sweep = on_scenario(fmt::format("sweep --seeds 1..{} --json", seed_count()));
  if (lacks_conda_package(sweep)) GTEST_SKIP() << sweep.err;
  ASSERT_EQ(sweep.code, 0) << sweep.out << sweep.err;
  const nlohmann::json servers = nlohmann::json::parse(sweep.out)["scenarios"][0]["servers"];
  EXPECT_EQ(servers.size(), read(GetParam())->servers());
  for (const nlohmann::json& server : servers) EXPECT_GT(server["served"], 0) << server;
}

INSTANTIATE_TEST_SUITE_P(Scenarios, DebianServers, ::testing::ValuesIn(catalogue_scenarios()),
                         [](const auto& tested) { return test_name(tested.param); });

}  // namespace
}  // namespace seedbed::testing
