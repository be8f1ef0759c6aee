// Follows the tutorial for applications, from a lost order to a sweep that passes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "tests/pages/abridged_output.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

std::string shop_tutorial() {
  return slurp(source_dir() + "/tools/guides/application-tutorial.md");
}

TEST(ShopTutorial, ItsCommandsPrintWhatItShows) {
  SEEDBED_NEEDS("python3");
  SEEDBED_NEEDS("sqlite3");
  const TemporaryFolder folder;
  std::filesystem::create_directory(folder / "tools");
  std::filesystem::create_symlink(binary(), folder / "tools/seedbed");
  const std::vector<Command> commands = commands_of(shop_tutorial());
  ASSERT_EQ(commands.size(), 8U);
  for (const Command& command : commands) {
    // The system's Python starts faster than one with many packages.
    const Outcome outcome =
        shell("cd '" + folder / "." + "' && PATH=/usr/bin:$PATH " + command.text);
    const bool finds_a_bug = &command == &commands[1] || &command == &commands[3];
    ASSERT_EQ(outcome.code, finds_a_bug ? 1 : 0) << command.text << outcome.out << outcome.err;
    expect_lines_of(command, outcome);
  }
}

TEST(ShopTutorial, ItQuotesTheGeneratedFiles) {
  const std::string page = shop_tutorial(), folder = source_dir() + "/tools/new/app/";
  for (const auto& [fence, file] :
       {std::pair{"```yaml\ngroups:", "requests.yaml"},
        std::pair{"```yaml\n  api:", "compose.yaml"},
        std::pair{"```yaml\ncompose:", "scenario.yaml"}, std::pair{"```python\n", "api.py"}}) {
    const std::size_t begin = page.find('\n', page.find(fence)) + 1;
    EXPECT_THAT(slurp(folder + file),
                ::testing::HasSubstr(page.substr(begin, page.find("```", begin) - begin)));
  }
}

}  // namespace
}  // namespace seedbed::testing
