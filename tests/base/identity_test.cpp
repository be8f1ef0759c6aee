#include "sim/base/identity.h"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <set>

#include "sim/base/flat_map.h"
#include "sim/base/shared_log.h"
#include "sim/check/per_node.h"
#include "sim/world/pending.h"

namespace seedbed {
namespace {

constexpr std::array<std::uint32_t, 4> kSameNames = {0, 1, 2, 3};
constexpr std::array<std::uint32_t, 4> kFirstTwoSwapped = {0, 2, 1, 3};

template <class T>
std::uint64_t identity_of(const T& value, std::span<const std::uint32_t> names = kSameNames) {
  StateHasher h(names);
  h(value);
  EXPECT_EQ(h.rejected(), nullptr);
  return h.hash();
}

template <class T>
bool is_rejected(const T& value) {
  StateHasher h(kSameNames);
  h(value);
  return h.rejected() != nullptr;
}

class WithPrivateFields {
 public:
  WithPrivateFields(std::uint64_t number, bool flag) : number_(number), flag_(flag) {}

 private:
  std::uint64_t number_;
  bool flag_;
  SEEDBED_IDENTITY(2);
};
struct AddsNothing : WithPrivateFields {};
struct AddsToPadding : WithPrivateFields {
  bool more = false;
};
struct DescribesOneField {
  int shown = 0;
  int hidden = 0;
  void describe(auto& d) const { d("shown", shown); }
};

TEST(Identity, CoversPrivateAndUndescribedFields) {
  EXPECT_EQ(identity_of(WithPrivateFields(1, true)), identity_of(WithPrivateFields(1, true)));
  EXPECT_NE(identity_of(WithPrivateFields(1, true)), identity_of(WithPrivateFields(1, false)));
  EXPECT_NE(identity_of(WithPrivateFields(1, true)), identity_of(WithPrivateFields(2, true)));
  EXPECT_NE(identity_of(DescribesOneField{1, 2}), identity_of(DescribesOneField{1, 3}));
}

TEST(Identity, RejectsWhatItCannotSeeWhole) {
  EXPECT_FALSE(is_rejected(AddsNothing{{1, true}}));
  EXPECT_TRUE(is_rejected(AddsToPadding{{1, true}}));
  EXPECT_TRUE(is_rejected(static_cast<const int*>(nullptr)));
  EXPECT_TRUE(is_rejected(std::make_shared<DescribesOneField>()));
  EXPECT_FALSE(is_rejected(std::make_shared<const DescribesOneField>()));
  EXPECT_TRUE(is_rejected(std::vector{std::function<void()>()}));
}

TEST(Identity, TellsStructuresApart) {
  using Lists = std::vector<std::vector<int>>;
  EXPECT_NE(identity_of(Lists{{1}, {2}}), identity_of(Lists{{1, 2}, {}}));
  EXPECT_NE(identity_of(std::vector{1, 2}), identity_of(std::vector{2, 1}));
  EXPECT_NE(identity_of(std::optional(0)), identity_of(std::optional<int>()));
  EXPECT_NE(identity_of(std::variant<int, long>(1)), identity_of(std::variant<int, long>(1L)));
  EXPECT_NE(identity_of(std::map<int, int>{{1, 2}, {3, 4}}),
            identity_of(std::map<int, int>{{1, 4}, {3, 2}}));
  EXPECT_NE(identity_of(std::string("ab")), identity_of(std::string("ba")));
  SharedLog<int> compacted;
  compacted.compact(1);
  EXPECT_NE(identity_of(compacted), identity_of(SharedLog<int>()));
  FlatMap<std::uint32_t, int> map;
  map[1];
  EXPECT_NE(identity_of(map), identity_of(FlatMap<std::uint32_t, int>()));
}

TEST(Identity, IgnoresHowAContainerCameToItsContent) {
  Pending<int> used, fresh;
  used.push(1), used.push(2), used.pop();
  fresh.push(2);
  EXPECT_EQ(identity_of(used), identity_of(fresh));
  PerNode<int> grown;
  grown[NodeId{3}];
  EXPECT_EQ(identity_of(grown), identity_of(PerNode<int>()));
}

TEST(Identity, UnderOtherNamesEqualsThatOfTheRenamedValue) {
  const auto value = [](std::uint32_t a, std::uint32_t b) {
    PerNode<int> counts;
    counts[NodeId{a}] = 7;
    return std::tuple(NodeId{a}, Address{{b}, {}}, ServerSet{a, 3}, counts,
                      std::map<NodeId, int>{{{a}, 1}, {{b}, 2}});
  };
  EXPECT_NE(identity_of(value(1, 2)), identity_of(value(2, 1)));
  EXPECT_EQ(identity_of(value(1, 2), kFirstTwoSwapped), identity_of(value(2, 1)));
}

}  // namespace
}  // namespace seedbed
