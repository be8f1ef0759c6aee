// Changes of described state are shown at the leaf, and are never cut before the change.
#include "sim/explore/why/leaves.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "sim/world/process.h"

namespace seedbed::leaves {
namespace {

struct Ballot {
  std::uint64_t counter = 0;
  NodeId node;
};
struct Slot {
  Ballot promised;
  std::uint64_t term = 0;
};
/// It prints itself in a way that looks like further fields.
struct Command {
  std::uint64_t value = 0;
};
std::string brief_text(const Command& command) { return fmt::format("write k0={}", command.value); }

struct Nudge {};
struct Replica : Process<Replica, Nudge> {
  static void start(Context&, const Recovered&) {}
  static void on(Context&, const Nudge&) {}
  std::string_view role() const override { return is_leader ? "leader" : "follower"; }
  void describe(auto& d) const {
    d("slots", slots)("votes", votes)("peers", peers)("last", last)("name", name)("log", log);
  }

  bool is_leader = false;
  std::map<int, Slot> slots = {{0, {{121, {1}}, 1}}};
  std::map<NodeId, int> votes = {{{4}, 1}};
  std::vector<Ballot> peers = {{1, {1}}, {2, {2}}};
  Command last;
  std::string name = "a";
  std::vector<int> log = {1, 2, 3, 4, 5, 6, 7, 8, 9};
};

constexpr NodeNames kNames{.servers = 3};

std::string changes_by(void (*edit)(Replica&)) {
  Replica process;
  const DescribedState before(process, kNames);
  edit(process);
  std::string text;
  for (const Change& change : changes_between(before, DescribedState(process, kNames))) {
    text += text_of(change) + ";";
  }
  return text;
}

TEST(Leaves, ShowWhatChanged) {
  const std::pair<void (*)(Replica&), std::string_view> cases[] = {
      {[](Replica&) {}, ""},
      {[](Replica& p) { p.is_leader = true; }, "role follower -> leader;"},
      {[](Replica& p) { ++p.slots[0].promised.counter; }, "slots[0].promised.counter 121 -> 122;"},
      {[](Replica& p) { p.slots[7].term = 2; }, "slots[7].term = 2;"},
      {[](Replica& p) { p.votes.clear(); }, "votes[c1] 1 -> none;"},
      {[](Replica& p) { p.peers[1].node = {5}; }, "peers[1].node n2 -> c2;"},
      {[](Replica& p) { p.last.value = 1; }, "last write k0=0 -> write k0=1;"},
      {[](Replica& p) { p.name = "\" [ b=1"; }, R"(name "a" -> "" [ b=1";)"},
      {[](Replica& p) { p.log = {1}; }, "log [1 2 3 4 5 6 7 8 9] -> [1];"},
      {[](Replica& p) { p.log.push_back(10); }, "log [... 9] -> [... 9 10];"},
      {[](Replica& p) { p.log[4] = 0; }, "log [... 4 5 6 ...] -> [... 4 0 6 ...];"},
  };
  for (const auto& [edit, expected] : cases) EXPECT_EQ(changes_by(edit), expected);
}

TEST(Leaves, FieldsAreThoseOfDescribe) {
  const Fields fields = DescribedState(Replica{}, kNames).fields();
  ASSERT_EQ(fields.size(), 7U);
  EXPECT_EQ(fields[0], Fields::value_type("role", "follower"));
  EXPECT_EQ(fields[4], Fields::value_type("last", "write k0=0"));
}

TEST(Leaves, APrintedMessageIsSplitOutsideBracketsAndQuotes) {
  const Fields expected = {{"", "stop"}, {"log", "[1 a=2]"}, {"name", "\"a [ b=1\""}, {"x", "1"}};
  EXPECT_EQ(fields_of("stop log=[1 a=2] name=\"a [ b=1\" x=1"), expected);
}

}  // namespace
}  // namespace seedbed::leaves
