#include "sim/workload/audit_mix.h"

#include <gtest/gtest.h>

#include <string>

namespace seedbed::testing {
namespace {

/// A client that reads in 2% of its operations, and otherwise adds.
class AuditMixes : public ::testing::Test {
 protected:
  struct Drawn {
    char function;
  };

  /// Invokes an operation every 100 ms, while the end of the load stays this far ahead.
  std::string invoke(int count, Duration lead) {
    std::string functions;
    for (; count > 0; --count, ++sequence_, now_ = now_ + 100_ms) {
      plan_.until = now_ + lead;
      const auto draw = [&](const ClientPlan& plan) {
        return Drawn{plan.draws(0, sequence_).below(50) == 0 ? 'r' : 'a'};
      };
      functions += mix_.next(plan_, now_, draw).function;
      mix_.note(functions.back(), now_);
    }
    return functions;
  }

  detail::AuditMix<char> mix_;
  ClientPlan plan_ = {.has_adapters = true};
  Time now_;
  std::uint64_t sequence_ = 0;
};

TEST_F(AuditMixes, EachAuditBeginsWithAllKindsAndThenHasTheUsualMix) {
  mix_.note('r', now_);
  std::string loads, audits;
  for (int i = 0; i < 20; ++i) {
    loads += invoke(20, 10_s);
    EXPECT_TRUE(std::ranges::is_permutation(invoke(2, 250_ms), std::string("ar")));
    audits += invoke(5, 250_ms);
  }
  EXPECT_LT(std::ranges::count(loads, 'r'), 20);
  EXPECT_LT(std::ranges::count(audits, 'r'), 10);
}

TEST_F(AuditMixes, AKindThatTheWorkloadNeverChoosesDoesNotHoldUpTheOthers) {
  for (const char function : {'x', 'r'}) mix_.note(function, now_);
  invoke(1, 10_s);
  const std::string audit = invoke(3, 250_ms);
  EXPECT_EQ(audit.find('x'), audit.npos);
  EXPECT_NE(audit.find('r'), audit.npos);
}

}  // namespace
}  // namespace seedbed::testing
