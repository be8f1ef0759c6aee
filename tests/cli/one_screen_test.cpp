// The default output of `run` and `sweep` fits one screen, and keeps what qualifies the verdict.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <regex>
#include <sstream>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/registry.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing::one_screen {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

struct Screen {
  int code = 0;
  std::size_t rows = 0;
  std::string words;  // The text, with one space for each run of white space.
  std::string last_line;
};

Screen at_80_columns(const std::string& arguments) {
  const Outcome outcome = shell("NO_COLOR=1 script -qec \"stty cols 80; '" + binary() + "' " +
                                arguments + " 2>/dev/null\" /dev/null");
  Screen screen{outcome.code, 0, std::regex_replace(outcome.out, std::regex("\\s+"), " "), ""};
  std::istringstream lines(outcome.out);
  for (std::string line; std::getline(lines, line);) {
    const auto takes_a_column = [](char c) { return c != '\r' && (c & 0xC0) != 0x80; };
    const auto columns = static_cast<std::size_t>(std::ranges::count_if(line, takes_a_column));
    screen.rows += std::max<std::size_t>((columns + 79) / 80, 1);
    screen.last_line = line;
  }
  return screen;
}

void expect_a_short_pass(const std::string& arguments) {
  const Screen screen = at_80_columns("run " + arguments);
  ASSERT_EQ(screen.code, 0) << screen.words;
  EXPECT_LE(screen.rows, 24U) << screen.words;
  const auto result = nlohmann::json::parse(seedbed("run " + arguments + " --json").out);
  for (const auto& check : result.at("not_checked")) {
    EXPECT_THAT(screen.words, ::testing::AnyOf(HasSubstr(check.at("reason").get<std::string>()),
                                               HasSubstr(check.at("name").get<std::string>())));
  }
  for (const auto& check : result.at("checks")) {
    EXPECT_THAT(screen.words, HasSubstr(check.value("note", "")));
  }
}

/// The sweep ends with the command that replays or debugs its failure, and that fits one screen
/// too.
void expect_a_short_failure(const std::string& arguments) {
  const Screen sweep = at_80_columns("sweep " + arguments);
  ASSERT_EQ(sweep.code, 1) << sweep.words;
  EXPECT_LE(sweep.rows, 40U) << sweep.words;
  std::smatch replay;
  ASSERT_TRUE(
      std::regex_search(sweep.last_line, replay, std::regex(" (?:run|debug)( .* --seed \\d+)")));
  const Screen run = at_80_columns("run" + replay.str(1));
  EXPECT_EQ(run.code, 1);
  EXPECT_LE(run.rows, 40U) << run.words;
  EXPECT_THAT(run.words, ::testing::ContainsRegex(" fail .* FAIL .* why: "));
}

class OneScreen : public ::testing::TestWithParam<const Protocol*> {
 protected:
  std::string file_ = "scenarios/" + std::string(GetParam()->name) + "/swarm.yaml";
};

TEST_P(OneScreen, HoldsAPass) {
  expect_a_short_pass(file_);
  for (const char* seed : {"1", "2", "3"}) expect_a_short_pass(file_ + " --swarm --seed " + seed);
  const Screen sweep = at_80_columns("sweep " + file_ + " --swarm --seeds 1..10");
  EXPECT_EQ(sweep.code, 0);
  EXPECT_LE(sweep.rows, 40U) << sweep.words;
}

TEST_P(OneScreen, HoldsAFailure) {
  expect_a_short_failure(file_ + " --swarm --until-failure --jobs 1 --seeds 1..5000 --mutant " +
                         std::string(GetParam()->mutants.front().name));
}

SEEDBED_FOR_PROTOCOLS(OneScreen, !p.real_programs);

TEST(OneScreenOfAServer, HoldsAPassAndAFailure) {
  SEEDBED_NEEDS("python3");
  const TemporaryFolder folder;
  ASSERT_EQ(seedbed("new server mydb " + folder / "mydb").code, 0);
  expect_a_short_pass(folder / "mydb/scenario.yaml");
  expect_a_short_failure(folder / "mydb/scenario.yaml" + " --set with.env.SYNC=never --seeds 1..2");
}

TEST(OneScreenOfASweep, CountsTheSignaturesThatOnlyVerboseLists) {
  const std::string arguments = "sweep scenarios/raft/mutants/*.yaml --seeds 1..2";
  const Screen brief = at_80_columns(arguments);
  EXPECT_LE(brief.rows, 40U) << brief.words;
  EXPECT_THAT(brief.words, HasSubstr("more fingerprints"));
  const Screen verbose = at_80_columns(arguments + " --verbose");
  EXPECT_GT(verbose.rows, 40U);
  EXPECT_THAT(verbose.words, Not(HasSubstr("more fingerprints")));
}

}  // namespace
}  // namespace seedbed::testing::one_screen
