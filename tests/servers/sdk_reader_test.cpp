#include "sim/programs/servers/node/sdk_reader.h"

#include <gtest/gtest.h>

#include "sim/base/rng.h"

namespace seedbed::servers {
namespace {

std::string assertion_line(const std::string& fields) {
  return R"({"antithesis_assert": {"message": "a \"}\" b", )" + fields + "}}\n";
}

TEST(SdkReader, AnAssertionFailsOrHoldsByItsTypeAndCondition) {
  const struct {
    const char* fields;
    bool fails, holds;
  } kCases[] = {
      {R"("assert_type": "always", "hit": true, "condition": true)", false, true},
      {R"("assert_type": "always", "hit": true, "condition": false)", true, false},
      {R"("assert_type": "always", "hit": false, "condition": false)", false, false},
      {R"("assert_type": "always", "condition": false, "must_hit": false)", true, false},
      {R"("assert_type": "always", "condition": [])", true, false},
      {R"("assert_type": "always", "condition": null)", true, false},
      {R"("assert_type": "always", "condition": 2)", false, true},
      {R"("assert_type": "always", "condition": false, "details": [NaN, -Infinity])", true, false},
      {R"("assert_type": "sometimes", "condition": false)", false, false},
      {R"("assert_type": "sometimes", "condition": true)", false, true},
      {R"("assert_type": "reachability", "must_hit": true, "condition": true)", false, true},
      // The SDKs differ in the condition of an unreachable place.
      {R"("assert_type": "reachability", "must_hit": false, "condition": true)", true, false},
      {R"("assert_type": "reachability", "must_hit": false, "condition": false)", true, false},
      {R"("assert_type": "reachability", "must_hit": false, "hit": false)", false, false}};
  for (const auto& [fields, fails, holds] : kCases) {
    const std::vector<SdkRecord> records = SdkReader().read(assertion_line(fields));
    ASSERT_EQ(records.size(), 1U) << fields;
    const auto* const assertion = std::get_if<SdkAssertion>(&records[0]);
    ASSERT_NE(assertion, nullptr) << fields;
    EXPECT_EQ(assertion->message, "a \"}\" b");
    EXPECT_EQ(assertion->fails(), fails) << fields;
    EXPECT_EQ(assertion->holds(), holds) << fields;
  }
}

TEST(SdkReader, BothSpellingsOfACompleteSetupAreKnown) {
  const std::vector<SdkRecord> records = SdkReader().read(
      R"({"antithesis_setup": {"status": "complete"}}{"antithesis_setup": "complete"})");
  ASSERT_EQ(records.size(), 2U);
  for (const SdkRecord& record : records) {
    EXPECT_TRUE(std::holds_alternative<SdkSetupComplete>(record));
  }
}

TEST(SdkReader, WhatCannotBeReadIsReported) {
  for (const std::string& text :
       {assertion_line(R"("assert_type": "alway")"), assertion_line(R"("assert_type": "always")"),
        std::string("hello\n"), std::string("{\"a\": \"b\n"), std::string("{'a': 1}"),
        "{\"a\": \"" + std::string(SdkReader::kLargestObject, 'x') + "\"}"}) {
    const std::vector<SdkRecord> records = SdkReader().read(text);
    ASSERT_EQ(records.size(), 1U) << text.substr(0, 80);
    EXPECT_TRUE(std::holds_alternative<SdkMalformed>(records[0])) << text.substr(0, 80);
  }
}

TEST(SdkReader, NoDamagedLineHidesTheFailureAfterIt) {
  constexpr std::string_view kBytes = "{}[]\"\\:,\n aN\xff";
  const std::string failure = assertion_line(R"("assert_type": "always", "condition": false)");
  Rng rng(1);
  for (int round = 0; round < 5'000; ++round) {
    std::string text = assertion_line(R"("assert_type": "sometimes", "condition": true)");
    for (std::uint64_t i = rng.below(4); i > 0; --i) {
      text[rng.below(text.size())] = kBytes[rng.below(kBytes.size())];
    }
    text.resize(rng.below(text.size() + 1));
    text += "\n" + failure;
    SdkReader reader;
    const std::size_t cut = rng.below(text.size());
    reader.read(text.substr(0, cut));
    const std::vector<SdkRecord> records = reader.read(text.substr(cut));
    if (cut == text.size() - 1) continue;  // The first part has completed it.
    ASSERT_FALSE(records.empty()) << text;
    const auto* const last = std::get_if<SdkAssertion>(&records.back());
    ASSERT_TRUE(last != nullptr && last->fails()) << text;
    EXPECT_EQ(reader.incomplete(), "");
  }
}

}  // namespace
}  // namespace seedbed::servers
