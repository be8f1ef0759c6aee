// Other people's histories go through the command, which guesses more about them than the checkers.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "tests/cli/command_line.h"
#include "tests/support/shared_folder.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

struct PublishedHistory {
  std::string file, model, level, format, options, expected;
};

/// Checks the rows of the folder's VERDICTS.tsv whose files have at most this size.
void expect_published_verdicts(const std::string& folder, std::uintmax_t most_bytes) {
  std::ifstream table(folder + "/VERDICTS.tsv");
  if (!table) GTEST_SKIP() << folder << " is not there";
  std::string line;
  std::getline(table, line);
  int checked = 0;
  while (std::getline(table, line)) {
    PublishedHistory row;
    std::istringstream cells(line);
    for (std::string* cell :
         {&row.file, &row.model, &row.level, &row.format, &row.options, &row.expected}) {
      std::getline(cells, *cell, '\t');
    }
    const std::string path = folder + "/" + row.file;
    if (std::filesystem::file_size(path.substr(0, path.rfind('#'))) > most_bytes) continue;
    const Outcome o =
        seedbed(fmt::format("check '{}' --model {} --format {} {} {}", path, row.model, row.format,
                            row.options, row.level.empty() ? "" : "--level '" + row.level + "'"));
    ++checked;
    EXPECT_NE(o.code, 2) << line << "\n" << o.err;
    // check/verdicts_test.cpp explains these differences from the published verdicts.
    if (row.expected == "unknown" || o.out.find("nothing was checked") != o.out.npos) continue;
    const bool fails = row.expected == "fail" || row.file.starts_with("elle-cli/elle/rw-register.");
    EXPECT_EQ(o.code, fails ? 1 : 0) << line << "\n" << o.out << o.err;
  }
  EXPECT_GT(checked, 100);
}

TEST(PublishedHistories, HaveTheirVerdicts) {
  expect_published_verdicts(shared_folder() + "/histories", ~std::uintmax_t{0});
}

TEST(PublishedHistories, MoreSmallOnesHaveTheirVerdicts) {
  expect_published_verdicts(shared_folder() + "/more/histories", 100'000);
}

TEST(PublishedHistories, ASetOfPairsIsOneSetIfALateReadHasNoKey) {
  const TemporaryFolder folder;
  std::ofstream history(folder / "set.edn");
  const auto add = [&](std::string_view f, const std::string& request, const std::string& result) {
    history << fmt::format(
        "{{:type :invoke, :f :{0}, :value {1}, :process 0}}\n"
        "{{:type :ok, :f :{0}, :value {2}, :process 0}}\n",
        f, request, result);
  };
  add("read", "[0 nil]", "[[9 9] [8 8]]");
  for (int i = 0; i < 20'000; ++i) add("add", "[0 1]", "[0 1]");
  add("read", "[0 nil]", "[[7 7]]");
  history.close();
  const Outcome o = seedbed("check '" + folder / "set.edn" + "' --model set-full --level jepsen");
  EXPECT_EQ(o.code, 1) << o.out << o.err;
}

}  // namespace
}  // namespace seedbed::testing
