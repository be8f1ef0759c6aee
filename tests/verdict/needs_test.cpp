// Each rule names a test that fails without it, and their number does not grow.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <vector>

#include "sim/verdict/rules.h"
#include "tests/support/paths.h"

namespace seedbed::verdict {
namespace {

/// Maps each check and rule, with a tab between them, to the name of its test in ctest.
std::map<std::string, std::string> needed_by() {
  std::ifstream file(testing::source_dir() + "/tests/verdict/needs.tsv");
  std::map<std::string, std::string> tests;
  for (std::string line; std::getline(file, line);) {
    const std::size_t tab = line.rfind('\t');
    if (!line.starts_with('#')) tests[line.substr(0, tab)] = line.substr(tab + 1);
  }
  return tests;
}

std::string definitions_in(const std::string& folder) {
  std::string text;
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(testing::source_dir() + "/tests/" + folder)) {
    if (entry.path().extension() != ".cpp" && entry.path().extension() != ".txt") continue;
    std::ifstream file(entry.path());
    text.append(std::istreambuf_iterator<char>(file), {});
  }
  return text;
}

TEST(Needs, ANewRuleReplacesAnOldOne) {
  EXPECT_LE(rules().size(), 153U);
  EXPECT_LE(std::ranges::count(rules(), kRecovery, &Rule::check), 19);
}

TEST(Needs, EachRuleNamesATest) {
  std::vector<std::string> all, listed;
  for (const Rule& rule : rules())
    all.push_back(std::string(rule.check) + '\t' + std::string(rule.name));
  for (const auto& [rule, test] : needed_by()) listed.push_back(rule);
  EXPECT_THAT(listed, ::testing::UnorderedElementsAreArray(all));
}

TEST(Needs, TheNamedTestsExist) {
  std::map<std::string, std::string> folders;
  for (const auto& [rule, test] : needed_by()) {
    // A name is FOLDER.SUITE.CASE, and may end with a slash and a parameter.
    const std::string folder = test.substr(0, test.find('.'));
    const std::size_t begin = test.find('.', folder.size() + 1) + 1;
    const std::string name = test.substr(begin, test.find_first_of("./", begin) - begin);
    if (!folders.contains(folder)) folders[folder] = definitions_in(folder);
    EXPECT_TRUE(folders[folder].contains(name)) << test;
  }
}

}  // namespace
}  // namespace seedbed::verdict
