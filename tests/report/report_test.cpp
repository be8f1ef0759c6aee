// Runs the JavaScript tests of the HTML reports that --report writes.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "sim/explore/results/result_store.h"
#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

std::vector<std::string> script_tests() {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(source_dir() + "/tests/report")) {
    const std::string name = entry.path().filename().string();
    if (name.ends_with(".test.js")) names.push_back(name.substr(0, name.find('.')));
  }
  std::sort(names.begin(), names.end());
  return names;
}

class Page : public ::testing::TestWithParam<std::string> {};

TEST_P(Page, PassesItsTests) {
  if (shell("command -v node").code != 0) GTEST_SKIP() << "nodejs is not installed";
  const std::string file = "tests/report/" + GetParam() + ".test.js";
  const std::string text = slurp(source_dir() + "/" + file);
  const bool needs_browser = text.contains("browser.js") || text.contains("reports.js");
  if (needs_browser && shell("command -v chromium").code != 0) {
    GTEST_SKIP() << "chromium is not installed";
  }
  if (GetParam() == "exports" && shell("command -v npm").code != 0)
    GTEST_SKIP() << "npm is not installed";
  const Outcome o = shell("ulimit -St 280; SEEDBED='" + binary() + "' node --test " + file);
  EXPECT_EQ(o.code, 0) << o.out << o.err;
  EXPECT_THAT(o.out, Not(HasSubstr("# tests 0")));
}

INSTANTIATE_TEST_SUITE_P(Scripts, Page, ::testing::ValuesIn(script_tests()),
                         [](const auto& tested) { return tested.param; });

/// What a swarm switched on is counted again from the database: a saga that forgets its place does
/// so where nodes crash.
TEST(Report, TellsWhatTheSwarmHadSwitchedOnWhereItFailed) {
  TemporaryFolder folder;
  const Outcome o = seedbed(
      "sweep scenarios/saga/swarm.yaml --swarm --set adversary=false --mutant forgets-place "
      "--seeds 1..120 --out '" +
      (folder / "sagas.db") + "' --report '" + (folder / "sagas.html") + "'");
  ASSERT_EQ(o.code, 1) << o.err;
  std::uint64_t failed = 0, failed_with = 0, passed = 0, passed_with = 0;
  ResultStore::open(folder / "sagas.db")->each([&](const RunRow& row) {
    const bool crashes = row.settings.contains("id: swarm-torn_write,");
    const bool fails = row.check == "no_orphan";
    ++(fails ? failed : passed);
    if (crashes) ++(fails ? failed_with : passed_with);
  });
  const std::string crash = fmt::format(R"({{"feature":"torn_write","failed":{},"passed":{}}})",
                                        failed_with, passed_with);
  EXPECT_THAT(slurp(folder / "sagas.html"),
              HasSubstr(fmt::format(R"("drawn":{{"failed":{},"passed":{},"features":[{})", failed,
                                    passed, crash)));
}

TEST(Report, TimesThatLeaveNothingAreRefused) {
  TemporaryFolder folder;
  const Outcome o = seedbed("run scenarios/raft/chaos.yaml --from 5s --until 5s --report '" +
                            (folder / "page.html") + "'");
  EXPECT_EQ(o.code, 2);
  EXPECT_EQ(o.err, "--until: must be later than --from\n");
}

}  // namespace
}  // namespace seedbed::testing
