// Every command on every page of the manual runs as it stands, and prints what the page shows.
// SEEDBED_REWRITE=1 writes today's output into the pages.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <regex>

#include "tests/cli/command_line.h"
#include "tests/pages/abridged_output.h"
#include "tests/pages/page.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

namespace fs = std::filesystem;

/// What is not run here, and why.
constexpr std::string_view kLeftOut[] = {
    "tools/lint",                             // CI's own step
    "tools/test",                             // runs this
    "tools/bench",                            // minutes, and wants an idle machine
    "tools/fuzz",                             // another build
    "tools/seedbed run scenarios/bench/",     // minutes in all; tools/bench times such runs
    "tools/seedbed bench scenarios/papers/",  // thousands of trials: run.Published checks figures
};

/// Many seeds are for a night; here they are few, unless the page shows what they find.
std::string shortened(const Command& command) {
  if (command.output) return command.text;
  static const std::regex kComparison(R"(^tools/seedbed bench (?!.*--seeds))");
  static const std::regex kSeeds(R"(--seeds 1\.\.\d{3,})");
  return std::regex_replace(std::regex_replace(command.text, kSeeds, "--seeds 1..10"), kComparison,
                            "$&--seeds 1..2 ");
}

/// A folder that looks like the checkout, and that commands may write to.
class Pages : public ::testing::TestWithParam<std::string> {
 protected:
  Pages() {
    for (const char* folder : {"scenarios", "protocols", "sim", "tests"}) {
      fs::create_directory_symlink(fs::path(source_dir()) / folder, scratch_ / folder);
    }
    fs::create_directory(scratch_ / "tools");
    fs::create_symlink(binary(), scratch_ / "tools/seedbed");
  }

  /// In brackets of its own, for it may end in a comment; as if Seedbed were installed.
  Outcome run(const std::string& command) {
    return shell(
        "cd '" + (scratch_ / ".") + "' && unset CI && export PATH=\"$PWD/tools:$PATH\" " +
        "CMAKE_BUILD_TYPE=None "  // The examples' plugins compile faster without optimisation.
        "Seedbed_DIR='" +
        fs::path(binary()).parent_path().parent_path().string() + "' && (" + command + "\n)");
  }

  TemporaryFolder scratch_;
};

TEST_P(Pages, ShowWhatTheirCommandsPrint) {
  const std::string path = source_dir() + "/" + GetParam();
  std::string page = slurp(path);
  std::vector<Command> commands = commands_of(page);
  const bool rewrite = std::getenv("SEEDBED_REWRITE") != nullptr;
  // In order, for a later command may read what an earlier one wrote; texts that are replaced move
  // those behind them.
  std::ptrdiff_t moved = 0;
  for (const Command& c : commands) {
    const auto is_left_out = [&](std::string_view begin) { return c.text.starts_with(begin); };
    if (std::any_of(std::begin(kLeftOut), std::end(kLeftOut), is_left_out)) continue;
    if (needs_a_server(c)) continue;
    const Outcome outcome = run(shortened(c));
    const std::string where = GetParam() + ":" + std::to_string(c.line) + ": " + c.text;
    if (!c.output) {
      EXPECT_EQ(outcome.code, 0) << where << "\n" << outcome.out << outcome.err;
      continue;
    }
    static const std::regex kProgress("[0-9]+ of [0-9]+ runs, .* left\n");
    const std::string printed = outcome.out + std::regex_replace(outcome.err, kProgress, "");
    if (masked(printed) == masked(*c.output)) continue;
    if (!rewrite) {
      EXPECT_EQ(masked(*c.output), masked(printed)) << where;
      continue;
    }
    page.replace(static_cast<std::size_t>(static_cast<std::ptrdiff_t>(c.output_begin) + moved),
                 c.output->size(), printed);
    moved +=
        static_cast<std::ptrdiff_t>(printed.size()) - static_cast<std::ptrdiff_t>(c.output->size());
  }
  if (rewrite) std::ofstream(path, std::ios::binary) << page;
}

std::vector<std::string> unabridged_pages() {
  std::vector<std::string> pages = pages_in(source_dir());
  std::erase(pages, "README.md");  // readme_test.cpp runs its commands.
  std::erase_if(pages, [](const auto& page) {
    return has_abridged_output(slurp(source_dir() + "/" + page));
  });
  return pages;
}

INSTANTIATE_TEST_SUITE_P(Manual, Pages, ::testing::ValuesIn(unabridged_pages()),
                         [](const auto& tested) { return test_name(tested.param); });

TEST(Page, CommandsStandInFencedBlocks) {
  const std::string page =
      "$ not here\n```\n$ echo a\na\n\n$ echo b\n```\n\n```sh\ntools/seedbed list  # all\n"
      "not this\n```\n";
  const std::vector<Command> commands = commands_of(page);
  ASSERT_EQ(commands.size(), 3U);
  EXPECT_EQ(commands[0].text, "echo a");
  EXPECT_EQ(commands[0].output, "a\n");
  EXPECT_EQ(commands[0].line, 3U);
  EXPECT_EQ(commands[1].output, "");
  EXPECT_EQ(commands[2].text, "tools/seedbed list  # all");
  EXPECT_EQ(commands[2].output, std::nullopt);
}

TEST(Page, OnlyWallTimesAreMasked) {
  EXPECT_EQ(masked("70.0s simulated in 0.05s (1,363x real time), checked in 0.00s"),
            masked("70.0s simulated in 0.1s (9x real time), checked in 1.20s"));
  EXPECT_EQ(masked("in 7 s (44 runs/s)"), masked("in 12 s (3 runs/s)"));
  EXPECT_NE(masked("p50 13.7ms"), masked("p50 13.8ms"));
  EXPECT_NE(masked("71.0s simulated in 1s"), masked("70.0s simulated in 1s"));
}

}  // namespace
}  // namespace seedbed::testing
