// A run is a value: copied anywhere in the middle, both copies end as the uncopied run does.
// scenarios_test.cpp tries one place in each scenario.
#include <gtest/gtest.h>

#include "sim/run/run.h"
#include "tests/support/scenarios.h"

namespace seedbed {
namespace {

void expect_copies_to_agree(const std::string& name, std::uint64_t copies) {
  const auto scenario = testing::read(name);
  seedbed::Run original(scenario);
  original.to_end();
  const std::uint64_t digest = original.world().digest();
  const std::uint64_t events = original.world().events();

  Rng rng(hash_text(name));
  std::vector<std::uint64_t> points;
  for (std::uint64_t i = 0; i < copies; ++i) points.push_back(rng.below(events));
  std::sort(points.begin(), points.end());

  seedbed::Run walker(scenario);
  for (const std::uint64_t point : points) {
    while (walker.world().events() < point) walker.step();
    seedbed::Run copy = walker;
    copy.to_end();
    ASSERT_EQ(copy.world().digest(), digest) << "copied at event " << point;
    ASSERT_EQ(copy.world().events(), events);
    ASSERT_EQ(copy.violations().size(), original.violations().size());
  }
  walker.to_end();
  EXPECT_EQ(walker.world().digest(), digest) << "the one that was copied from";
}

TEST(CopyLong, BothCopiesEndAsTheOriginalAtThreePlaces) {
  for (const std::string& name : testing::scenario_files()) {
    SCOPED_TRACE(name);
    expect_copies_to_agree(name, 3);
  }
}

}  // namespace
}  // namespace seedbed
