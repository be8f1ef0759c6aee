// What the set-up script and CMake say on a machine that lacks something, and which compiler they
// use.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

TEST(Setup, AllMissingLibrariesAreNamedAtOnce) {
  TemporaryFolder folder;
  const Outcome o = shell("cmake -S . -B '" + folder / "build" +
                          "' -D CMAKE_DISABLE_FIND_PACKAGE_fmt=ON"
                          " -D CMAKE_DISABLE_FIND_PACKAGE_CLI11=ON"
                          " -D CMAKE_DISABLE_FIND_PACKAGE_GTest=ON");
  EXPECT_NE(o.code, 0);
  for (const char* named : {"libfmt-dev", "libcli11-dev", "libgtest-dev", "environment.yml"}) {
    EXPECT_THAT(o.err, HasSubstr(named));
  }
  EXPECT_THAT(o.err, Not(HasSubstr("yaml-cpp")));
}

/// With an empty PATH, there is no apt either.
TEST(Setup, WithoutAptAllMissingProgramsAreNamedAndTheCompilerIsThatOfCxx) {
  const Outcome o =
      shell("(root=$PWD && . tools/setup.sh && PATH= CXX=my-c++ && configure release none none)");
  EXPECT_EQ(o.code, 4);
  EXPECT_THAT(o.err, HasSubstr("missing programs: my-c++ cmake ninja\n"));
}

TEST(Setup, AFewEditedSourcesAreCompiledAloneButManyAreNot) {
  TemporaryFolder folder;
  const auto list_after_editing = [&](const std::string& files) {
    return shell("(root='" + folder / "" +
                 "' && . tools/setup.sh && cd \"$root\" && "
                 "mkdir -p protocols sim tests tools/cli && touch edited-sources.txt && "
                 "find sim -exec touch -d 2001-01-01 {} + && touch -d 2002-01-01 .last-build && "
                 "(cd sim && touch " +
                 files + ") && note_edits \"$root\" && cat edited-sources.txt)")
        .out;
  };
  EXPECT_EQ(list_after_editing("a.cpp a.h"), "sim/a.cpp\n");
  EXPECT_EQ(list_after_editing("a.cpp b.cpp"), "sim/a.cpp\nsim/b.cpp\n");
  EXPECT_EQ(list_after_editing("c.cpp d.cpp e.cpp f.cpp g.cpp"), "sim/a.cpp\nsim/b.cpp\n");
}

}  // namespace
}  // namespace seedbed::testing
