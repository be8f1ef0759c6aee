// The search with ordered links, on a toy protocol in which n1 sends numbers to n2.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "sim/explore/exhaust/exhaust.h"
#include "sim/protocol/builder.h"
#include "sim/world/context.h"

namespace seedbed {
namespace ordered_links {
namespace {

using Digits = std::uint32_t;  // The numbers that have arrived, such as 13 for 1 and then 3.

struct Number {
  Digits value = 0;
};
struct Later {};

/// n1 sends 1 and 2 when it first boots, and 3 on a timer. n2 keeps what it receives on its disk.
struct Counter : Process<Counter, Number, Later> {
  void start(Context& ctx, const Recovered& disk) {
    if (const auto* saved = disk.saved<Number>()) received = saved->value;
    if (ctx.self() != NodeId{1} || disk.saved<Later>() != nullptr) return;
    ctx.save(Later{});
    for (const Digits value : {1U, 2U}) ctx.send(NodeId{2}, Number{value});
    ctx.after(1_s, Later{});
  }
  static void on(Context& ctx, const Later&) { ctx.send(NodeId{2}, Number{3}); }
  void on(Context& ctx, const Envelope&, const Number& m) {
    received = received * 10 + m.value;
    ctx.save(Number{received});
  }

  Digits received = 0;
  SEEDBED_IDENTITY(1);
};

struct Forbidden {
  std::uint32_t digits = 0;
  constexpr void parameters(auto& p) { p("digits", digits, "what must not arrive", 0U, 999U); }
};

class NeverReceives {
 public:
  static constexpr std::string_view kName = "never_receives";
  void configure(const Forbidden& forbidden, const WorldConfig&) { digits_ = forbidden.digits; }
  void after(const Servers<Counter>&, NodeId n, const Counter& counter, Report& report) const {
    report.examined();
    if (counter.received == digits_) report.fail("received", {n}, "it has received them");
  }

 private:
  Digits digits_ = 0;
  SEEDBED_IDENTITY(1);
};

constexpr auto kDefinition = define_protocol<Counter>({.name = "counter"})
                                 .parameters(kParametersOf<Forbidden>)
                                 .invariant<NeverReceives>("");
constexpr Protocol kCounter = kDefinition;

/// Returns the sequences that n2 receives in some schedule.
std::set<Digits> reachable(ExhaustBounds bounds, bool ordered = true) {
  Scenario scenario;
  scenario.protocol = &kCounter;
  scenario.nodes = 2;
  if (ordered) scenario.world.network.streams.emplace();
  std::set<Digits> found;
  for (const Digits digits : {1U, 2U, 3U, 12U, 13U, 21U, 23U, 31U, 123U, 132U}) {
    scenario.parameters = {Value{digits}};
    std::set<bool> verdicts;
    for (const bool partial_order : {true, false}) {
      bounds.partial_order = partial_order;
      scenario.exhaust = bounds;
      verdicts.insert(exhaust(scenario, {.audits = 20}).verdict == Verdict::kFail);
    }
    EXPECT_EQ(verdicts.size(), 1U) << "the reduction changes the verdict for " << digits;
    if (verdicts.contains(true)) found.insert(digits);
  }
  return found;
}

using ::testing::ElementsAre;

TEST(OrderedLinks, DeliverInOrder) {
  EXPECT_THAT(reachable({.losses = 0}), ElementsAre(1, 12, 123));
  EXPECT_EQ(reachable({}, false).size(), 10U);
}

// 1 and 2 leave together, so no reset can drop 1 without 2.
TEST(OrderedLinks, ResetLosesAllThatIsInFlight) {
  EXPECT_THAT(reachable({}), ElementsAre(1, 3, 12, 13, 123));
  EXPECT_THAT(reachable({.losses = 1}), ElementsAre(1, 3, 12, 13, 123));
}

// n2 can also receive 1, lose it from its disk in a crash, and so lose 2 with it.
TEST(OrderedLinks, CrashResetsTheLinksOfItsNode) {
  EXPECT_THAT(reachable({.crashes = 1, .losses = 0}), ElementsAre(1, 3, 12, 13, 123));
}

TEST(OrderedLinks, DoNotDuplicate) {
  EXPECT_THAT([] { reachable({.duplicates = 1}); },
              ::testing::ThrowsMessage<CannotRun>(::testing::HasSubstr("exhaust.duplicates")));
}

}  // namespace
}  // namespace ordered_links
}  // namespace seedbed
