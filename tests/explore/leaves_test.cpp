// Changes of described state are shown at the leaf, and are never cut before the change.
#include "sim/explore/why/leaves.h"

#include <gtest/gtest.h>

#include <string>

namespace seedbed::testing {
namespace {

TEST(Leaves, ShowWhatChanged) {
  struct Case {
    std::string_view before, after, expected;
  };
  constexpr Case kCases[] = {
      {"a=1 b=2", "a=1 b=2", ""},
      {"slots=[0:{promised={counter=121 node=n1}}]", "slots=[0:{promised={counter=122 node=n1}}]",
       "slots[0].promised.counter 121 -> 122;"},
      {"slots=[]", "slots=[7:{term=2 value=nil}]", "slots[7].term = 2;"},
      {"phase=[n1@3ms:prepared]", "phase=[]", "phase[n1@3ms] prepared -> none;"},
      {"peers=[{next=1} {next=2}]", "peers=[{next=1} {next=3}]", "peers[1].next 2 -> 3;"},
      {"last=write k0=1 x=1", "last=write k0=1 x=2", "x 1 -> 2;"},
      {"name=\"a [ b=1\" x=1", "name=\"a [ b=1\" x=2", "x 1 -> 2;"},
      {"log=[1 1]", "log=[1 1 2]", "log [1 1] -> [1 1 2];"},
      {"log=[1 2 3 4 5 6 7 8 9]", "log=[1 2 3 4 5 6 7 8 9 10]", "log [... 9] -> [... 9 10];"},
      {"log=[1 2 3 4 5 6 7 8 9]", "log=[1 2 3 4 0 6 7 8 9]",
       "log [... 4 5 6 ...] -> [... 4 0 6 ...];"},
      {"a={", "a=]} b", "a { -> ]} b;"},
  };
  for (const Case& c : kCases) {
    std::string text;
    for (const Change& change : changes_between(c.before, c.after)) text += text_of(change) + ";";
    EXPECT_EQ(text, c.expected) << c.before << " to " << c.after;
  }
}

}  // namespace
}  // namespace seedbed::testing
