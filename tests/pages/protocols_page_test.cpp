// protocols/README.md lists every protocol, and the embedding page quotes the tested programs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/protocol/protocol.h"
#include "tests/cli/command_line.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

std::string protocols_page() { return slurp(source_dir() + "/protocols/README.md"); }

TEST(EmbeddingPage, HasTheProgramsThatTheTestsBuild) {
  const std::string page = slurp(source_dir() + "/tools/guides/embedding.md");
  for (const char* file : {"branch.cpp", "primary_test.cpp"}) {
    const std::string program = slurp(source_dir() + "/tests/embedding/" + file);
    ASSERT_FALSE(program.empty());
    EXPECT_THAT(page, HasSubstr("```cpp\n" + program + "```\n"));
  }
}

TEST(ProtocolsPage, ListsEveryProtocolAndWhatItsClientsAskFor) {
  const std::string page = protocols_page();
  for (const Protocol* p : all_protocols()) {
    const std::string link = p->real_programs ? fmt::format("../tools/guides/{}.md", p->name)
                                              : fmt::format("{}/README.md", p->name);
    const std::string begin = fmt::format("\n| [`{}`]({}) | ", p->name, link);
    const std::size_t at = page.find(begin);
    ASSERT_NE(at, std::string::npos) << "no line begins with " << begin.substr(1);
    const std::string line = page.substr(at + 1, page.find('\n', at + 1) - at - 1);
    const std::string clients = p->workload.empty() ? "| |" : fmt::format("| `{}` |", p->workload);
    EXPECT_TRUE(line.ends_with(clients)) << line << " should end in " << clients;
  }
}

}  // namespace
}  // namespace seedbed::testing
