// Runs the manual's example, which needs etcd 3.4.16. `tools/test --servers` installs that release,
// because the test's name selects the group [conda/oldetcd] of cmake/packages.txt.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <regex>

#include "tests/cli/command_line.h"
#include "tests/pages/abridged_output.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

class ReadmeOnDebianServers : public ::testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    const Outcome found = shell(
        R"((IFS=:; for bin in $PATH; do "$bin/etcd" --version | grep -qF 3.4.16 &&
            printf %s "$bin/etcd" && break; done))");
    etcd_ = found.out;
    if (etcd_.empty()) GTEST_SKIP() << "etcd 3.4.16 is not on the PATH";
    std::filesystem::create_directory_symlink(source_dir() + "/scenarios", folder_ / "scenarios");
    std::filesystem::create_directory(folder_ / "tools");
    std::filesystem::create_symlink(binary(), folder_ / "tools/seedbed");
  }

  Outcome run(const std::string& command) const {
    return shell("cd '" + folder_ / "." + "' && " +
                 std::regex_replace(command, std::regex("/tmp/old/bin/etcd"), "'" + etcd_ + "'"));
  }

  TemporaryFolder folder_;
  std::string etcd_;
};

TEST_P(ReadmeOnDebianServers, LoseTheWriteThatThePageShows) {
  std::vector<Command> commands = commands_of(slurp(source_dir() + "/" + GetParam()));
  std::erase_if(commands,
                [](const Command& c) { return !c.output || c.text.find("etcd") == c.text.npos; });
  ASSERT_EQ(commands.size(), 4U);
  const Outcome sweep = run(commands[0].text);
  ASSERT_EQ(sweep.code, 1) << sweep.out << sweep.err;
  expect_lines_of(commands[0], sweep);

  // Like a reader, take a seed from the sweep if it does not name the page's.
  const std::regex seed(R"(--seed \d+)");
  std::smatch shown, named;
  ASSERT_TRUE(std::regex_search(commands[1].text, shown, seed));
  const bool is_same_seed = std::regex_search(sweep.out, named, std::regex(shown.str() + "\\b"));
  ASSERT_TRUE(is_same_seed || std::regex_search(sweep.out, named, seed)) << sweep.out;
  for (std::size_t i = 1; i < commands.size(); ++i) {
    const Outcome outcome = run(std::regex_replace(commands[i].text, seed, named.str()));
    ASSERT_EQ(outcome.code, 0) << commands[i].text << "\n" << outcome.out << outcome.err;
    if (is_same_seed) expect_lines_of(commands[i], outcome);
  }
  EXPECT_THAT(slurp(folder_ / "etcd.html"), ::testing::HasSubstr("not linearizable: key"));
}

INSTANTIATE_TEST_SUITE_P(Readme, ReadmeOnDebianServers,
                         ::testing::Values("tools/guides/servers.md"),
                         [](const auto&) { return "servers_oldetcd_example"; });

}  // namespace
}  // namespace seedbed::testing
