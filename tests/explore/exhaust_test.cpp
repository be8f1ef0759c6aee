// The search on toy protocols, each of which has one property that a sound search must notice.
#include "sim/explore/exhaust/exhaust.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/interfaces/kv_store.h"
#include "sim/protocol/builder.h"
#include "sim/run/run.h"
#include "sim/workload/workload.h"
#include "sim/world/context.h"

namespace seedbed {
namespace toy {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::ThrowsMessage;

struct Tick {};
struct Hello {};
struct Mark {};

/// Each server greets the others when its timer fires. `Rules` decides what a greeting does.
template <class Rules>
class Greeter : public Process<Greeter<Rules>, Tick, Hello> {
 public:
  void start(Context& ctx, const Recovered& durable) {
    rules.start(ctx, durable);
    ctx.after(1_s, Tick{});
  }
  void on(Context& ctx, const Tick&) { ctx.broadcast(Hello{}); }
  void on(Context& ctx, const Envelope& from, const Hello&) { rules.greeted(ctx, from.from.node); }
  void identity(auto& h) const { h(rules); }

  Rules rules;
};

template <class Server, class... Invariants>
Scenario scenario_with(ExhaustBounds bounds, std::uint32_t nodes = 3) {
  static constexpr auto kInvariants = invariants_of<Server>(Invariant<Invariants>{""}...);
  static constexpr Protocol kProtocol = {.name = "toy",
                                         .invariants = kInvariants.infos,
                                         .watches = kInvariants.watches,
                                         .make = kMake<Server>,
                                         .draws_may_repeat = true};
  Scenario scenario;
  scenario.protocol = &kProtocol;
  scenario.nodes = nodes;
  scenario.exhaust = std::move(bounds);
  return scenario;
}

struct Anything {
  static constexpr std::string_view kName = "anything";
  static void after(const auto&, NodeId, const auto&, Report& report) { report.examined(); }
};

template <class Rules>
ExhaustResult explore(ExhaustBounds bounds, const ExhaustLimits& limits = {}) {
  return exhaust(scenario_with<Greeter<Rules>, Anything>(std::move(bounds)), limits);
}

std::vector<std::string> schedule_of(const ExhaustResult& result) {
  std::vector<std::string> lines;
  for (const ScheduleStep& step : result.scenario->schedule.value()) {
    lines.push_back(text_of(step, result.scenario->node_names()));
  }
  return lines;
}

struct Remembers {
  ServerSet heard;
  static void start(Context&, const Recovered&) {}
  void greeted(Context&, NodeId by) { heard.insert(by); }
};

// A greeting is unsent, in flight or received, so a server is in one of 1 + 2 * 2 situations.
TEST(Exhaust, VisitsEachStateOnce) {
  const auto plain = explore<Remembers>({.timeouts = 3, .symmetry = false, .partial_order = false});
  EXPECT_EQ(plain.verdict, Verdict::kPass);
  EXPECT_EQ(plain.progress.states, 125U);
  EXPECT_EQ(plain.progress.depth, 9U);
  const auto ordered = explore<Remembers>({.timeouts = 3, .symmetry = false});
  EXPECT_EQ(ordered.progress.states, 125U);
  EXPECT_LT(ordered.progress.transitions, plain.progress.transitions);
  // By Burnside's lemma, (125 + 3 * 15 + 2 * 5) / 6.
  EXPECT_EQ(explore<Remembers>({.timeouts = 3}).progress.states, 30U);
}

TEST(Exhaust, IsUndecidedWhenALimitStopsIt) {
  const auto shallow = explore<Remembers>({.timeouts = 3}, {.depth = 4});
  EXPECT_EQ(shallow.verdict, Verdict::kUnknown);
  EXPECT_EQ(shallow.end, ExhaustEnd::kDepth);
  EXPECT_EQ(shallow.progress.depth, 4U);
  EXPECT_EQ(explore<Remembers>({}, {.memory = 1}).end, ExhaustEnd::kMemory);
  const auto late = explore<Remembers>({}, {.goes_on = [](const auto&) { return false; }});
  EXPECT_EQ(late.verdict, Verdict::kUnknown);
  EXPECT_EQ(late.end, ExhaustEnd::kTime);
}

/// All servers look alike after booting, but n3 is special.
struct ThirdObjects : Remembers {
  void greeted(Context& ctx, NodeId by) {
    heard.insert(by);
    SEEDBED_ASSERT(ctx.self().value != 3 || heard.size() < 2, "n3 was greeted twice");
  }
  void identity(auto& h) const { h(heard); }
};

TEST(Exhaust, DropsASymmetryThatTheCodeDoesNotHave) {
  const auto result = explore<ThirdObjects>({});
  EXPECT_EQ(result.verdict, Verdict::kFail);
  EXPECT_LT(result.renamings, 6U);
  EXPECT_EQ(result.steps.size(), 1U + 4U);
}

/// The order of the greetings decides what it does later, but is not part of its identity.
struct HidesOrder {
  ServerSet heard;
  NodeId first;
  NodeId told;
  std::uint32_t greetings = 0;
  static void start(Context&, const Recovered&) {}
  void greeted(Context&, NodeId by) {
    heard.insert(by);
    if (!first) first = by;
    if (++greetings == 3) told = first;
  }
  void identity(auto& h) const { h(heard, told, greetings); }
};

TEST(Exhaust, NoticesAnIdentityThatOmitsAField) {
  EXPECT_THAT([] { explore<HidesOrder>({.duplicates = 1, .symmetry = false}); },
              ThrowsMessage<CannotRun>(HasSubstr("the same identity behave differently")));
}

class Secretive : public Remembers {
  [[maybe_unused]] int secret_ = 0;
};
struct WithCounter : Mutant<WithCounter, Greeter<Remembers>> {
  bool flag = false;
};
class SecretiveInvariant : public Anything {
  [[maybe_unused]] int secret_ = 0;
};

TEST(Exhaust, RefusesATypeWithoutAnIdentity) {
  const auto names = [](const char* type) {
    return ThrowsMessage<CannotRun>(AllOf(HasSubstr(type), HasSubstr("SEEDBED_IDENTITY(N)")));
  };
  EXPECT_THAT([] { explore<Secretive>({}); }, names("Secretive in a server"));
  EXPECT_THAT([] { exhaust(scenario_with<WithCounter, Anything>({})); }, names("WithCounter"));
  const Scenario watched = scenario_with<Greeter<Remembers>, SecretiveInvariant>({});
  EXPECT_THAT([&] { exhaust(watched); }, names("SecretiveInvariant in an invariant"));
}

struct Works {
  static void start(Context&, const Recovered&) {}
  static void greeted(Context& ctx, NodeId) { ctx.work(1_ms); }
};

TEST(Exhaust, RefusesWhatItDoesNotModel) {
  const auto says = [](const char* text) { return ThrowsMessage<CannotRun>(HasSubstr(text)); };
  EXPECT_THAT([] { explore<Works>({}); }, says("does not model CPU time"));
  EXPECT_THAT([] { explore<Remembers>({.timers = {"Tock"}}); }, says("one of Tick, got 'Tock'"));
  const ExhaustBounds contradictory{.losses = ExhaustBounds::kAny, .synchronous = true};
  EXPECT_THAT([&] { explore<Remembers>(contradictory); }, says("expected a number"));
}

struct CountsGreetings {
  std::uint32_t count = 0;
  static void start(Context&, const Recovered&) {}
  void greeted(Context&, NodeId) { SEEDBED_ASSERT(++count < 2, "two greetings"); }
};

TEST(Exhaust, DuplicatesMessagesWithinTheBound) {
  EXPECT_EQ(explore<CountsGreetings>({.timeouts = 1}).verdict, Verdict::kPass);
  EXPECT_THAT(schedule_of(explore<CountsGreetings>({.timeouts = 1, .duplicates = 1})),
              ElementsAre("n1 fires Tick", "n2 receives a copy from n1: Hello",
                          "n2 receives from n1: Hello"));
}

/// It expects the mark of one greeting to be durable before the next one arrives.
struct TrustsFastDisk {
  bool has_marked = false;
  static void start(Context&, const Recovered&) {}
  void greeted(Context& ctx, NodeId) {
    SEEDBED_ASSERT(!has_marked || ctx.durable().saved<Mark>() != nullptr, "the disk was slow");
    has_marked = true;
    ctx.save(Mark{});
  }
};

TEST(Exhaust, DelaysSyncsWithinTheBound) {
  EXPECT_EQ(explore<TrustsFastDisk>({}).verdict, Verdict::kPass);
  EXPECT_EQ(explore<TrustsFastDisk>({.slow_syncs = 1}).verdict, Verdict::kFail);
}

/// No server forgets a greeting. Only this invariant's memory tells such states from earlier ones.
struct NeverForgets {
  static constexpr std::string_view kName = "never_forgets";
  ServerSet greeted;
  void after(const auto&, NodeId n, const auto& server, Report& report) {
    if (server.rules.has_marked) return greeted.insert(n);
    if (greeted.contains(n)) report.fail("forgot", {n}, "it forgot a greeting");
  }
};
struct Saves {
  bool has_marked = false;
  void start(Context&, const Recovered& durable) { has_marked = durable.saved<Mark>() != nullptr; }
  void greeted(Context& ctx, NodeId) {
    has_marked = true;
    ctx.save(Mark{});
  }
};

TEST(Exhaust, CrashesBeforeASyncEvenIfNoSyncIsSlow) {
  const auto result = exhaust(scenario_with<Greeter<Saves>, NeverForgets>({.crashes = 1}));
  EXPECT_THAT(schedule_of(result), ElementsAre("n1 fires Tick", "n2 receives from n1: Hello",
                                               "n2 crashes and restarts"));
  EXPECT_EQ(result.violation.value().check, "never_forgets");
}

/// It fails only if n2 is greeted after n3, which it learns by looking at the other server.
struct SecondComesFirst {
  static constexpr std::string_view kName = "second_comes_first";
  static void after(const auto& servers, NodeId n, const auto& server, Report& report) {
    if (n.value != 2 || server.rules.heard.empty()) return;
    if (!servers[NodeId{3}]->rules.heard.empty()) report.fail("late", {n}, "n2 came second");
  }
};

TEST(Exhaust, KeepsTheOrdersThatAnInvariantCanTellApart) {
  const auto result = exhaust(scenario_with<Greeter<Remembers>, SecondComesFirst>({.timeouts = 1}));
  EXPECT_THAT(schedule_of(result), ElementsAre("n1 fires Tick", "n3 receives from n1: Hello",
                                               "n2 receives from n1: Hello"));
}

struct AllAreGreeted {
  static constexpr std::string_view kName = "all_are_greeted";
  static void at_end(const Servers<Greeter<Remembers>>& servers, Report& report) {
    report.examined();
    for (const NodeId n : ServerSet::first(servers.count())) {
      if (servers[n]->rules.heard.empty()) report.fail("alone", {n}, "it was not greeted");
    }
  }
};

TEST(Exhaust, EvaluatesTheEndOnlyAtRestAndWithinTheLosses) {
  const auto verdict = [](std::uint8_t timeouts, std::optional<std::uint8_t> losses) {
    const ExhaustBounds bounds{.timeouts = timeouts, .losses = losses};
    return exhaust(scenario_with<Greeter<Remembers>, AllAreGreeted>(bounds)).verdict;
  };
  EXPECT_EQ(verdict(2, std::nullopt), Verdict::kUnknown);  // A timer is always pending.
  EXPECT_EQ(verdict(3, 1), Verdict::kPass);
  EXPECT_EQ(verdict(3, 2), Verdict::kFail);
  EXPECT_EQ(verdict(3, std::nullopt), Verdict::kFail);
}

TEST(Exhaust, IsUndecidedIfAListedCheckWasNotEvaluated) {
  Scenario scenario = scenario_with<Greeter<Remembers>, Anything>({});
  EXPECT_THAT(exhaust(scenario).undecided, IsEmpty());
  scenario.checks = {"anything", "progress"};
  const auto result = exhaust(scenario);
  EXPECT_EQ(result.verdict, Verdict::kUnknown);
  EXPECT_THAT(result.undecided, ElementsAre("progress"));
}

/// Two timers have the same tag, and a greeting cancels one of them.
class Twins : public Process<Twins, Tick, Hello> {
 public:
  void start(Context& ctx, const Recovered&) {
    ctx.after(1_s, Tick{});
    second_ = ctx.after(1_s, Tick{});
  }
  void on(Context& ctx, const Tick&) { ctx.send(NodeId{ctx.self().value % 2 + 1}, Hello{}); }
  void on(Context& ctx, const Hello&) {
    SEEDBED_ASSERT(ctx.cancel(second_), "the second timer has fired");
    second_ = ctx.after(1_s, Tick{});
  }

 private:
  TimerId second_;
  SEEDBED_IDENTITY(1);
};

TEST(Exhaust, TellsTimersWithEqualTagsApart) {
  const auto result = exhaust(scenario_with<Twins, Anything>({}, 2));
  EXPECT_EQ(result.verdict, Verdict::kFail);
  EXPECT_EQ(result.steps.size(), 1U + 3U);
}

/// Each server answers from its own copy of the data.
class Unreplicated : public Process<Unreplicated, kv::Request> {
 public:
  static void start(Context&, const Recovered&) {}
  void on(Context& ctx, const Envelope& from, const kv::Request& m) {
    if (const auto reply = store_.apply(m)) ctx.reply(from, *reply);
  }

 private:
  kv::Store store_;
  SEEDBED_IDENTITY(1);
};

// The read is stale only if it begins after the write has returned, whatever their times say.
TEST(Exhaust, ChecksTheHistoryOfEveryOrderOfOperations) {
  const auto explore_on = [](std::uint32_t servers) {
    Scenario scenario = scenario_with<Unreplicated, Anything>({.timeouts = 0}, servers);
    WorkloadConfig& workload = scenario.workload.emplace();
    workload.kind = &kKvWorkload;
    workload.clients = 2;
    workload.listed.resize(2);
    workload.listed[0].at = Time{} + 1_s;
    workload.listed[0].command = {kv::Function::kWrite, 0, 7};
    workload.listed[1].client = 1;
    return exhaust(scenario);
  };
  const auto alone = explore_on(1);
  EXPECT_EQ(alone.verdict, Verdict::kPass);
  EXPECT_THAT(alone.checked, ::testing::Contains("linearizable"));
  const auto apart = explore_on(2);
  EXPECT_EQ(apart.violation.value().check, "linearizable");
  EXPECT_EQ(apart.steps.size(), 1U + 6U);
}

TEST(Schedule, IsUndecidedIfAStepCannotBeTaken) {
  using Action = Stepper::Action;
  Scenario scenario = scenario_with<Greeter<Remembers>, Anything>({});
  scenario.progress = false;
  const auto run_with = [&](NodeId sender) {
    set_schedule(scenario, {{Action::kFire, {1}, {}, "Tick"},
                            {Action::kCrash, {2}},
                            {Action::kDeliver, {2}, sender, "Hello"}});
    seedbed::Run run(std::make_shared<const Scenario>(scenario));
    run.to_end();
    return judge(run);
  };
  const Result taken = run_with({1});
  EXPECT_EQ(taken.verdict, Verdict::kPass);
  EXPECT_EQ(taken.messages.delivered, 1U);
  EXPECT_EQ(taken.faults.size(), 1U);
  const Result stuck = run_with({3});
  EXPECT_EQ(stuck.verdict, Verdict::kUnknown);
  EXPECT_EQ(stuck.checks.back().note, "step 3 could not be taken: n2 receives from n3: Hello");
}

}  // namespace
}  // namespace toy
}  // namespace seedbed
