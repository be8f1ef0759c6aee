// Limits that keep the engine apart from real programs, and its folders few.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/lint/source.h"
#include "tests/support/paths.h"

namespace seedbed::lint::engine_shape {
namespace {

/// Returns the lines that read such a flag. A declaration or an assignment does not.
std::set<std::string> tests_of_flags(const Source& source) {
  const std::set<std::string> flags = {"needs_servers", "network_servers", "of_programs",
                                       "real_programs"};
  std::set<std::string> lines;
  for (std::size_t i = 0; i + 1 < source.tokens.size(); ++i) {
    const Token& token = source.tokens[i];
    if (token.kind == Token::Kind::kWord && flags.contains(token.text) &&
        !source.tokens[i + 1].is("="))
      lines.insert(source.path + ":" + std::to_string(token.line));
  }
  return lines;
}

TEST(EngineShape, AFlagCountsWhereItIsRead) {
  const Source source = parse("a.h",
                              "bool real_programs = false;\nif (p.real_programs) {}\n"
                              "bool b = p.network_servers == nullptr;\n");
  EXPECT_THAT(tests_of_flags(source), ::testing::ElementsAre("a.h:2", "a.h:3"));
}

TEST(EngineShape, FewLinesAskForRealPrograms) {
  std::set<std::string> lines;
  for (const Source& source : read_tree(testing::source_dir())) {
    if (source.in("sim/") && !source.in("sim/programs/")) lines.merge(tests_of_flags(source));
  }
  EXPECT_THAT(lines, ::testing::SizeIs(::testing::Le(15))) << "ask the protocol's Runtime instead";
}

TEST(EngineShape, RunIncludesNothingFromTheVerdict) {
  std::map<std::string, Source> sources;
  for (Source& source : read_tree(testing::source_dir())) sources.emplace(source.path, source);
  std::set<std::string> seen;
  for (std::vector<std::string> open = {"sim/run/run.cpp"}; !open.empty();) {
    const std::string path = open.back();
    open.pop_back();
    if (!sources.contains(path) || !seen.insert(path).second) continue;
    for (const auto& include : sources.at(path).includes) open.push_back(include.path);
  }
  EXPECT_THAT(seen, ::testing::Contains("sim/world/world.h"));
  EXPECT_THAT(seen, ::testing::Each(::testing::Not(::testing::StartsWith("sim/verdict/"))));
}

TEST(EngineShape, SimHasFewFolders) {
  std::set<std::string> folders;
  for (const Source& source : read_tree(testing::source_dir())) {
    if (source.in("sim/")) folders.insert(source.path.substr(0, source.path.find('/', 4)));
  }
  EXPECT_THAT(folders, ::testing::SizeIs(::testing::Le(20)));
}

}  // namespace
}  // namespace seedbed::lint::engine_shape
