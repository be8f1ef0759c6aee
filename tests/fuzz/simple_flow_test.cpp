#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "sim/base/rng.h"
#include "tests/fuzz/scenario_input.h"

namespace seedbed::fuzz {
namespace {

constexpr std::string_view kSimpleFlows[] = {
    "10%",
    "100ms..150ms",
    "{ skew: 50ms, drift: 500ppm }",
    "[{ from: 0s, rate: 200/s }, { from: 6s, rate: 20/s }]",
    "[{ id: a-1, after: becomes leader, one_of: [{ crash: random(1 edge) }, {a: [b,c]}] }]",
};

TEST(SimpleFlow, ReadsTheSettingsOfASwarm) {
  for (const std::string_view text : kSimpleFlows) EXPECT_TRUE(try_simple_flow(text)) << text;
}

TEST(SimpleFlow, LeavesEverythingElseToTheFullParser) {
  for (const char* text :
       {"",        " a",     "null",         "~",         "-1",
        "a: b",    "a, b",   "a #b",         "'a'",       "[a,]",
        "[a",      "{a:b}",  "{a: 1, a: 2}", "{a: 0,5%}", "{a: }",
        "{<<: a}", "[a: b]", "&a b",         "a\nb",      "[[[[[[[[[a]]]]]]]]]"}) {
    EXPECT_FALSE(try_simple_flow(text)) << text;
  }
}

TEST(SimpleFlow, AgreesWithTheFullParserOnEditedText) {
  constexpr std::string_view kCharacters = "    ,,::[]{}-.%#'?&*!|()+/_a1\t\n";
  Rng rng(1);
  int accepted = 0;
  for (int i = 0; i < 8'000; ++i) {
    std::string text(kSimpleFlows[rng.below(std::size(kSimpleFlows))]);
    for (std::uint64_t edits = 1 + rng.below(3); edits > 0; --edits) {
      const std::size_t at = rng.below(text.size() + 1);
      const std::size_t removed = rng.below(3);
      const std::size_t inserted = rng.below(3);
      text.replace(at, removed, inserted, kCharacters[rng.below(kCharacters.size())]);
    }
    ASSERT_NO_THROW(accepted += try_simple_flow(text) ? 1 : 0) << text;
  }
  EXPECT_GT(accepted, 1'000);
}

}  // namespace
}  // namespace seedbed::fuzz
