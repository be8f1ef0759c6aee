// The names of points that differ only in their stacks.
#include <gtest/gtest.h>

#include "sim/check/temporal/point_pattern.h"
#include "sim/programs/servers/search/known_points.h"

namespace seedbed::testing {
namespace {

TEST(PointPatterns, ACallerIsAWholeFunctionOrFrame) {
  constexpr auto kName = "write /data/log @ put+0x1c @ compact+0x90";
  for (const char* pattern : {"^write /data/log$", "log$ @ compact", "write @ put+0x1c"})
    EXPECT_TRUE(matches_point(pattern, kName)) << pattern;
  for (const char* pattern : {"compact", "write @ comp", "write @ put+0x1", "sync @ put"})
    EXPECT_FALSE(matches_point(pattern, kName)) << pattern;
  EXPECT_FALSE(matches_point("write @ put", "write /data/log"));
  EXPECT_TRUE(matches_point("^request a @ b to db$", "request a @ b to db"));
}

TEST(KnownStacks, AreNamedByANewFunctionOrElseByANewFrame) {
  servers::KnownPoints known;
  const auto learn = [&](const std::string& point) {
    const auto novelty = known.novelty_of(point, false);
    known.add(point, false);
    return novelty.value_or("known");
  };
  EXPECT_EQ(learn("sync f"), "sync f");
  EXPECT_EQ(learn("sync f @ put+0x1 @ main+0x1"), "");
  const std::size_t earlier = known.size();
  EXPECT_EQ(learn("sync f @ put+0x2 @ compact+0x1 @ main+0x2"), "sync f @ compact");
  EXPECT_EQ(learn("sync f @ put+0x1 @ main+0x3"), "sync f @ main+0x3");
  EXPECT_EQ(learn("sync f @ put+0x2 @ main+0x3"), "known");
  EXPECT_TRUE(known.novelty_of("sync f @ compact+0x1", false, earlier));
  EXPECT_TRUE(known.novelty_of("sync f", true));
}

}  // namespace
}  // namespace seedbed::testing
