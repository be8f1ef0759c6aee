// `new app`, and the pytest fixture that its project uses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;

class NewApp : public ::testing::Test {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    ASSERT_EQ(seedbed("new app shop " + folder_ / "shop").code, 0);
  }
  Outcome pytest(const std::string& options) const {
    return shell("cd " + folder_ / "shop" + " && SEEDBED='" + binary() +
                 "' /usr/bin/python3 -m pytest -q " + options);
  }

  TemporaryFolder folder_;
};

TEST_F(NewApp, ItsJobsLieAtTheRootOfTheRepositoryAndReplaceNone) {
  const Outcome added = shell("cd " + folder_ / "shop" + " && git init -q && '" + binary() +
                              "' new app second tests/second");
  ASSERT_EQ(added.code, 0) << added.err;
  for (const char* job : {".github/workflows/seedbed.yml", ".gitlab-ci.yml"})
    EXPECT_THAT(slurp(folder_ / "shop/" + job), HasSubstr("python3 ci.py 10min"));
  for (const char* job :
       {".github/workflows/seedbed-second.yml", "tests/second/seedbed.gitlab-ci.yml"})
    EXPECT_THAT(slurp(folder_ / "shop/" + job), HasSubstr("python3 tests/second/ci.py 10min"));
  EXPECT_THAT(added.out, HasSubstr("under `include`"));
}

TEST_F(NewApp, TheFixtureLeavesTheOtherTestsOfAProjectAlone) {
  if (shell("/usr/bin/python3 -c 'import pytest'").code != 0) GTEST_SKIP() << "no pytest";
  ASSERT_EQ(seedbed("new app other " + folder_ / "other").code, 0);
  std::ofstream(folder_ / "api.py") << "NAME = 'ours'\n";
  std::filesystem::copy(source_dir() + "/tests/cli/programs/imports_api.py",
                        folder_ / "test_unit.py");
  const auto run = [&](const std::string& variables) {
    return shell("cd " + folder_ / "" + " && env -u SEEDBED PATH=/none " + variables +
                 " /usr/bin/python3 -m pytest -q")
        .out;
  };
  EXPECT_THAT(run(""), HasSubstr("1 passed, 2 skipped"));
  EXPECT_THAT(run("SEEDBED=/none/seedbed"), HasSubstr("1 passed, 2 errors"));
}

TEST_F(NewApp, TheFixtureReportsTheSeedItsCommandAndTheLogs) {
  if (shell("/usr/bin/python3 -c 'import pytest'").code != 0) GTEST_SKIP() << "no pytest";
  std::filesystem::copy(source_dir() + "/tests/cli/programs/failing_sweeps.py",
                        folder_ / "shop/test_more.py");
  const Outcome passed = pytest("test_faults.py --seedbed-seeds 1");
  EXPECT_THAT(passed.out, HasSubstr("1 passed"));
  EXPECT_THAT(
      pytest("test_more.py").out,
      AllOf(HasSubstr("3 failed"), ContainsRegex("seed [456] fails 'eventually_charged_once"),
            ContainsRegex("replay: .* run .*OUTBOX=off.* --seed [456]"), HasSubstr("--- api-2.log"),
            HasSubstr("accepted order"), HasSubstr("did you mean 'duration'"),
            HasSubstr("seed 1 is undecided in 'commands'")));
}

}  // namespace
}  // namespace seedbed::testing
