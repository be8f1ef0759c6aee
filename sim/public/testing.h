// GoogleTest assertions that run a scenario over a range of seeds. On failure they report the
// violation, the shrunk scenario, and the command that reproduces it.
//
//   TEST(Relay, LosesNoAcknowledgedWrite) { EXPECT_TRUE(seedbed::holds("relay.yaml")); }
//   TEST(Relay, DetectsLostWrites) {
//     EXPECT_TRUE(seedbed::catches("relay.yaml", "keeps-nothing"));
//   }
//
// If the protocol is linked into the test instead of loaded as a plugin, call add_protocol(...)
// first. Set SEEDBED_SEED=17 in the environment to run only that seed.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "sim/public/tries.h"

namespace seedbed {

/// Succeeds if every seed ends as the scenario expects. `scenario` is a file name or a Scenario.
template <class S>
::testing::AssertionResult holds(const S& scenario, const Tries& tries = {}) {
  const Tried tried = try_seeds(scenario, tries);
  if (tried.as_wanted) return ::testing::AssertionSuccess() << tried.text;
  const auto* test = ::testing::UnitTest::GetInstance()->current_test_info();
  const std::string name =
      test == nullptr ? "*" : std::string(test->test_suite_name()) + "." + test->name();
  return ::testing::AssertionFailure()
         << tried.text << "\nto reproduce: " << test_command(tried.seed, name) << '\n';
}

/// Succeeds if some seed kills the mutant.
inline ::testing::AssertionResult catches(const std::string& file, std::string_view mutant,
                                          const Tries& tries = {}) {
  const Tried tried = try_mutant(file, mutant, tries);
  return (tried.as_wanted ? ::testing::AssertionSuccess() : ::testing::AssertionFailure())
         << tried.text;
}

/// Succeeds if no order of events within the scenario's `exhaust:` bounds violates a check.
inline ::testing::AssertionResult holds_in_every_order(const std::string& file,
                                                       const Exploration& exploration = {}) {
  const Tried tried = try_every_order(file, exploration);
  return ::testing::AssertionResult(tried.as_wanted) << tried.text;
}

/// Succeeds if some order of events within those bounds makes the mutant violate a check.
inline ::testing::AssertionResult catches_in_some_order(const std::string& file,
                                                        std::string_view mutant,
                                                        const Exploration& exploration = {}) {
  const Tried tried = try_every_order(file, exploration, mutant);
  return ::testing::AssertionResult(tried.as_wanted) << tried.text;
}

}  // namespace seedbed
