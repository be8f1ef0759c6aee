#include "protocols/saga/cached_map.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "sim/base/rng.h"
#include "sim/interfaces/workflow.h"

namespace seedbed::saga {
namespace {

TEST(CachedMap, BehavesLikeAMapAcrossCopiesAndErasures) {
  Rng rng(3);
  CachedMap<workflow::SagaId, int> map;
  std::map<workflow::SagaId, int> expected;
  for (int step = 0; step < 20'000; ++step) {
    const workflow::SagaId id{NodeId{static_cast<std::uint32_t>(rng.below(3))}, rng.below(200)};
    ASSERT_EQ(map.contains(id), expected.contains(id));
    if (expected.contains(id)) {
      ASSERT_EQ(map.at(id), expected.at(id));
    }
    if (rng.below(2) == 0) map[id] = expected[id] = step;
    if (step % 1'000 == 0) {
      const auto is_even = [](const auto& item) { return item.second % 2 == 0; };
      map.erase_if(is_even);
      std::erase_if(expected, is_even);
    } else if (step % 300 == 0) {
      auto copy = map;
      copy[id] = expected[id] = -step;
      ASSERT_TRUE(!map.contains(id) || map.at(id) != -step) << "a copy must not share its cache";
      map = copy;
    }
  }
  EXPECT_TRUE(std::ranges::equal(map, expected));
  EXPECT_THROW(map.at({NodeId{9}, 0}), AssertionFailed);
}

}  // namespace
}  // namespace seedbed::saga
