// The dictionary that tools/fuzz gives to libFuzzer.
#include <gmock/gmock.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

TEST(FuzzDictionary, HasTheKeysOfTheSchemaInAnyLayout) {
  SEEDBED_NEEDS("python3");
  const Outcome o = shell("tools/fuzz-dictionary scenarios/scenario.schema.json");
  ASSERT_EQ(o.code, 0) << o.err;
  EXPECT_GT(std::ranges::count(o.out, '\n'), 500);
  for (const char* entry : {"protocol: ", "latency: ", "election_timeout: ", "crash: ", "raft"}) {
    EXPECT_THAT(o.out, HasSubstr(std::string("\n\"") + entry + "\"\n"));
  }
  EXPECT_THAT(o.out, ::testing::Not(HasSubstr("additionalProperties")));
  const TemporaryFolder folder;
  std::ofstream(folder / "indented.json")
      << nlohmann::json::parse(slurp(source_dir() + "/scenarios/scenario.schema.json")).dump(2);
  EXPECT_EQ(shell("tools/fuzz-dictionary " + folder / "indented.json").out, o.out);
}

TEST(FuzzDictionary, AShortOneStopsTheFuzzerBeforeItIsBuilt) {
  SEEDBED_NEEDS("python3");
  const TemporaryFolder folder;
  std::filesystem::create_directories(folder / "tools");
  std::filesystem::create_directories(folder / "scenarios");
  std::ofstream(folder / "scenarios/scenario.schema.json") << R"({"properties": {"name": {}}})";
  std::ofstream(folder / "tools/setup.sh")
      << "install_packages() { :; }\nensure_built() { echo built; exit 0; }\n";
  const std::string fuzz = folder / "tools/fuzz 1";
  const Outcome o = shell("cp tools/fuzz tools/fuzz-dictionary " + folder / "tools && " + fuzz);
  EXPECT_EQ(o.code, 4);
  EXPECT_EQ(o.out, "");
  EXPECT_THAT(o.err, HasSubstr("keys for the dictionary, found 1"));
  EXPECT_EQ(shell("cp scenarios/scenario.schema.json " + folder / "scenarios && " + fuzz).out,
            "built\n");
}

}  // namespace
}  // namespace seedbed::testing
