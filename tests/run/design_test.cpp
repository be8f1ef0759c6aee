// Components, sequential code and the two forms of a service, in designs that drive themselves.
#include "sim/public/design.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::design_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

/// Keeps the highest number on its disk. The last server never responds.
struct Replica {
  struct Store {
    std::int64_t number = 0;
  };
  using Operation = std::variant<Store>;
  std::int64_t highest = 0;

  void recover(const Recovered& disk) {
    if (const auto* stored = disk.saved<Store>()) highest = stored->number;
  }
  Task<std::optional<std::int64_t>> serve(Async& ctx, const Store& store) {
    if (ctx.self() == NodeId{3}) co_return std::nullopt;
    ctx.save(Store{highest = std::max(highest, store.number)});
    co_await ctx.sync();
    co_return highest;
  }
};

/// Notes how many milliseconds each kind of wait takes, and how many results it gives.
struct Waiter {
  std::vector<std::string> notes;

  Task<> start(Async& ctx) {
    const auto calls =
        ctx.call_each<Replica>(Replica::Store{7}, {.timeout = 100_ms, .attempts = 2});
    Time began = ctx.now();
    const auto note = [&](std::string_view what, std::ptrdiff_t results) {
      const Duration took = ctx.now() - std::exchange(began, ctx.now());
      notes.push_back(fmt::format("{} {} {}", what, results, took));
    };
    note("any", co_await ctx.any(calls) == 7);
    co_await ctx.sleep(30_ms);
    note("sleep", 0);
    note("quorum", std::ranges::count(co_await ctx.quorum(2, calls), 7));
    note("all", std::ranges::count(co_await ctx.all(calls), 7));
    note("too many", std::ranges::count(co_await ctx.quorum(4, calls), 7));
    note("none", std::ssize(co_await ctx.all(decltype(calls){})));
  }
};

constexpr auto kWaitsDefinition =
    define_design({.name = "waits"}).component<Waiter>("waiter").component<Replica>("replica");
constexpr Protocol kWaits = kWaitsDefinition;

/// Two tasks take turns at a counter, and change the component between their waits.
struct Taker {
  using Oracle = stock::TimestampOracle;
  std::vector<std::uint64_t> taken;

  Task<> take(Async& ctx) {
    for (std::uint64_t last = 0;; co_await ctx.sleep(ctx.rng().between({1_ms, 20_ms}))) {
      const auto stamp = co_await ctx.call<Oracle>(Oracle::Allocate{}, {.timeout = 50_ms});
      if (!stamp) continue;
      SEEDBED_ASSERT(*stamp > std::exchange(last, *stamp), "{} does not rise", *stamp);
      taken.push_back(*stamp);
    }
  }
  void start(Async& ctx) {
    for (int i = 0; i < 2; ++i) ctx.spawn(take(ctx));
  }
};

/// Sees each application once, whichever replicas repeat it.
struct NoGaps {
  static constexpr std::string_view kName = "no_gaps";
  std::uint64_t next = 1;
  void after(const Taker::Oracle& oracle, const Taker::Oracle::Allocate&, std::uint64_t first,
             Report& report) {
    report.examined();
    if (first != next++ || oracle.next != next) report.fail("gap", {}, "a gap");
  }
};

constexpr auto kTakersDefinition = define_design({.name = "takers"})
                                       .component<Taker>("taker")
                                       .service<Taker::Oracle>("oracle")
                                       .invariant<Taker::Oracle, NoGaps>("");
constexpr Protocol kTakers = kTakersDefinition;

std::shared_ptr<Scenario> scenario_of(const Protocol& design, std::uint32_t machines,
                                      const std::vector<detail::ComponentPlan>& plans) {
  auto scenario = std::make_shared<Scenario>();
  scenario->protocol = &design;
  scenario->placement =
      std::make_shared<const Placement>(detail::place_components(design, machines, plans));
  scenario->nodes = scenario->placement->servers;
  scenario->duration = 4_s;
  scenario->settle = {};
  scenario->world.network.latency = Latency::constant(2_ms);
  scenario->world.disk.sync = {1_ms, 1_ms};
  return scenario;
}

detail::ServiceForm form_named(std::string_view name) {
  detail::ServiceForm form{find_protocol(name)};
  if (form.protocol == nullptr) return form;
  for (const Parameter& parameter : form.protocol->parameters) {
    form.parameters.push_back(parameter.name == "snapshot_entries" ? detail::bits_of(20U)
                                                                   : parameter.initial);
  }
  return form;
}

template <class C>
const C& component_at(const Simulation& run, NodeId n, std::string_view name) {
  const ProcessBase* process = run.world().process(n, run.world().placement()->named(name).id);
  const auto& any = dynamic_cast<const detail::SequentialProcess&>(*process).component();
  return dynamic_cast<const detail::ComponentOf<C>&>(any).state();
}

TEST(SequentialCode, EachWaitEndsAsSoonAsItCan) {
  Simulation run(scenario_of(kWaits, 3, {{.on = {NodeId{3}}}, {}}));
  run.to_end();
  EXPECT_THAT(component_at<Waiter>(run, {3}, "waiter").notes,
              ElementsAre("any 1 5ms", "sleep 0 30ms", "quorum 2 5ms", "all 2 200ms",
                          "too many 0 0s", "none 0 0s"));
}

TEST(SequentialCode, ACrashEndsTheTasksAndKeepsTheDisk) {
  Simulation run(scenario_of(kWaits, 3, {{.on = {NodeId{1}}}, {}}));
  run.to(Time{} + 20_ms);
  std::string state;
  run.world().process({1})->text(state);
  EXPECT_THAT(state, ::testing::ContainsRegex("waiting=\\[1:at design_test.cpp:[0-9]+ for 30ms"));
  run.world().crash({1}, {});
  run.world().restart({1});
  run.step();
  EXPECT_THAT(component_at<Waiter>(run, {1}, "waiter").notes, ElementsAre());
  EXPECT_EQ(component_at<Replica>(run, {1}, "replica").highest, 7);
  run.to_end();
  EXPECT_EQ(component_at<Waiter>(run, {1}, "waiter").notes.size(), 6U);
}

class Forms : public ::testing::TestWithParam<const char*> {
 protected:
  /// All servers crash in turn, on a network that loses and repeats messages.
  static std::shared_ptr<Scenario> troubled(std::uint64_t seed) {
    auto scenario = scenario_of(kTakers, 3, {{}, {.form = form_named(GetParam())}});
    scenario->world.seed = seed;
    scenario->world.network.duplicate = Probability::percent(5);
    scenario->world.fault_points.chance = Probability::percent(2);
    for (NodeId n{1}; n.value <= scenario->nodes; ++n.value)
      scenario->chaos.push_back(crash_of(n, Time{} + 600_ms * n.value));
    return scenario;
  }
};

TEST_P(Forms, ApplyCallsInOneOrderThroughCrashes) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Simulation run(troubled(seed));
    run.to_end();
    EXPECT_THAT(run.violations(), ElementsAre()) << run.violations()[0].message;
    EXPECT_TRUE(run.invariants().coverage("no_gaps").examined);
    EXPECT_EQ(run.invariants().coverage("acts_as_one_copy").examined,
              std::string_view(GetParam()) == "raft");
    EXPECT_GT(component_at<Taker>(run, {1}, "taker").taken.back(), 500U);
  }
}

TEST_P(Forms, ACopyWithWaitingTasksEndsLikeTheOriginal) {
  Simulation original(troubled(1));
  std::vector<Simulation> copies;
  for (Time at = Time{} + 370_ms; original.to(at); at = at + 370_ms) copies.push_back(original);
  ASSERT_GT(copies.size(), 8U);
  for (Simulation& copy : copies) {
    copy.to_end();
    EXPECT_EQ(copy.world().digest(), original.world().digest());
    EXPECT_EQ(component_at<Taker>(copy, {2}, "taker").taken,
              component_at<Taker>(original, {2}, "taker").taken);
  }
}

INSTANTIATE_TEST_SUITE_P(Services, Forms, ::testing::Values("ideal", "raft"));

struct Unsteady {
  Task<> start(Async& ctx) {
    static std::int64_t starts = 0;
    for (const Duration delay = 1_ms * ++starts;;) co_await ctx.sleep(delay);
  }
};
constexpr auto kUnsteadyDefinition = define_design({.name = "unsteady"}).component<Unsteady>("u");
constexpr Protocol kUnsteady = kUnsteadyDefinition;

TEST(SequentialCode, AReplayThatDiffersIsReported) {
  Simulation original(scenario_of(kUnsteady, 1, {{}}));
  original.to(Time{} + 100_ms);
  Simulation copy = original;
  EXPECT_THAT([&] { copy.world().step(); },
              ::testing::ThrowsMessage<CannotRun>(HasSubstr("u on n1 behaves differently")));
}

/// An ordinary process. The first server of each instance leads it.
struct Beat {};
struct Member : Process<Member, Beat> {
  bool leads = false;
  int beats = 0;
  void start(Context& ctx, const Recovered&) {
    leads = ctx.self() == *ctx.component().nodes.begin();
    if (leads) ctx.broadcast(Beat{});
  }
  void on(Context&, const Beat&) { ++beats; }
};
struct OneLeader {
  static constexpr std::string_view kName = "one_leader";
  NodeId leader;
  void after(const Servers<Member>&, NodeId n, const Member& member, Report& report) {
    if (!member.leads) return;
    report.examined();
    if (leader && leader != n) report.fail("two leaders", {leader, n}, "two leaders");
    leader = n;
  }
};
constexpr auto kGroupsDefinition = define_design({.name = "groups"})
                                       .component<Member>("member", "", {.count = 4})
                                       .invariant<Member, OneLeader>("");
constexpr Protocol kGroups = kGroupsDefinition;

TEST(Components, EachInstanceHasItsOwnMessagesAndInvariants) {
  Simulation run(scenario_of(kGroups, 4, {{.replicas = 2}}));
  run.to_end();
  EXPECT_THAT(run.violations(), ElementsAre());
  EXPECT_TRUE(run.invariants().coverage("one_leader").examined);
  std::vector<std::string> heard;
  for (const PlacedComponent& instance : run.world().placement()->components) {
    for (const NodeId n : instance.nodes) {
      const auto& member = dynamic_cast<const Member&>(*run.world().process(n, instance.id));
      if (member.beats > 0)
        heard.push_back(fmt::format("{} {} {}", instance.name, n, member.beats));
    }
  }
  EXPECT_THAT(heard, ElementsAre("member1 n2 1", "member2 n3 1", "member3 n4 1", "member4 n4 1"));
}

struct Writer {
  struct Block {
    std::string bytes;
  };
  Time synced;
  Task<> start(Async& ctx) {
    ctx.save(Block{std::string(996, 'x')});
    co_await ctx.sync();
    synced = ctx.now();
  }
};
constexpr auto kWritersDefinition =
    define_design({.name = "writers"}).component<Writer>("writer", "", {.count = 2});
constexpr Protocol kWriters = kWritersDefinition;

TEST(Components, ShareTheBandwidthOfTheirDisk) {
  const auto scenario = scenario_of(kWriters, 1, {{}});
  scenario->world.disk.bandwidth = 80'000;  // A block takes 100 ms.
  Simulation run(scenario);
  run.to_end();
  EXPECT_EQ(component_at<Writer>(run, {1}, "writer1").synced, Time{} + 101_ms);
  EXPECT_EQ(component_at<Writer>(run, {1}, "writer2").synced, Time{} + 201_ms);
}

/// Takes a lease at 1 s, renews it once, and notes when it is free again.
struct Holder {
  Time free_at;
  stock::Leases::Token token = 0;
  Task<> start(Async& ctx) {
    using stock::Leases;
    for (int i = 0; i < 2; ++i) {
      co_await ctx.sleep(i == 0 ? 1_s : 400_ms);
      token += (co_await ctx.call<Leases>(Leases::Acquire{"a", "me", 500_ms})).value().token;
    }
    const CallOptions patiently{.timeout = 20_ms, .attempts = 100};
    while (!(co_await ctx.call<Leases>(Leases::Inspect{"a"}, patiently)).value().holder.empty())
      co_await ctx.sleep(10_ms);
    free_at = ctx.now();
  }
};
constexpr auto kHolderDefinition =
    define_design({.name = "holder"}).component<Holder>("holder").service<stock::Leases>("leases");
constexpr Protocol kHolder = kHolderDefinition;

TEST_P(Forms, ALeaseLastsItsTimeFromTheLastRenewalOrLeader) {
  for (const bool crashes : {false, true}) {
    const auto scenario = scenario_of(
        kHolder, 4,
        {{.on = {NodeId{4}}}, {.on = faults::server_range(1, 3), .form = form_named(GetParam())}});
    for (const NodeId n : scenario->placement->named("leases").nodes) {
      if (crashes) scenario->chaos.push_back(crash_of(n, Time{} + 1'800_ms));
    }
    Simulation run(scenario);
    run.to_end();
    const Holder& holder = component_at<Holder>(run, {4}, "holder");
    EXPECT_EQ(holder.token, 2U);
    EXPECT_GE(holder.free_at, Time{} + (crashes ? 2'300_ms : 1'900_ms));
    EXPECT_LE(holder.free_at, Time{} + (crashes ? 3'200_ms : 1'960_ms));
  }
}

TEST(StockServices, AKeyValueStoreComparesRevisions) {
  using Store = stock::KeyValueStore<int>;
  Store store;
  const auto first = store.apply(Store::Put{"a/1", 5, 0});
  EXPECT_TRUE(first.succeeded);
  EXPECT_FALSE(store.apply(Store::Put{"a/1", 6, 0}).succeeded);
  store.apply(Store::Put{"b", 5});
  EXPECT_EQ(store.apply(Store::Put{"a/1", 5, first.entry.revision}).entry.revision, 4U);
  EXPECT_FALSE(store.apply(Store::Delete{"a/1", first.entry.revision}).succeeded);
  EXPECT_EQ(store.apply(Store::Range{"a/"}).size(), 1U);
  store.apply(Store::Delete{"a/1"});
  store.apply(Store::Delete{"a/1"});
  EXPECT_EQ(store.apply(Store::Get{"a/1"}).revision, 0U);
  EXPECT_EQ(store.revision, 5U);
}

TEST(StockServices, AnObjectStoreComparesContents) {
  using Store = stock::ObjectStore<>;
  using enum stock::ObjectStatus;
  Store store;
  EXPECT_EQ(store.apply(Store::PutObject{"k1", "a", false, 1}).status, kNotFound);
  const Store::ETag etag = store.apply(Store::PutObject{"k1", "a", true}).etag;
  EXPECT_EQ(store.apply(Store::PutObject{"k1", "b", true}).status, kPreconditionFailed);
  EXPECT_EQ(store.apply(Store::PutObject{"k1", "b", false, etag}).status, kOk);
  EXPECT_EQ(store.apply(Store::PutObject{"k1", "c", false, etag}).status, kPreconditionFailed);
  EXPECT_EQ(store.apply(Store::PutObject{"k1", "a"}).etag, etag);
  for (const char* key : {"k2", "k10", "j", "l"}) store.apply(Store::PutObject{key, ""});
  const Store::Listing page = store.apply(Store::ListObjects{"k", "", 2});
  EXPECT_THAT(page.keys, ElementsAre("k1", "k10"));
  EXPECT_TRUE(page.is_truncated);
  const Store::Listing rest = store.apply(Store::ListObjects{"k", "k10", 1});
  EXPECT_THAT(rest.keys, ElementsAre("k2"));
  EXPECT_FALSE(rest.is_truncated);
}

TEST(StockServices, ALogStoresAnIdOnceAndKeepsItsNumbers) {
  using Log = stock::Log<int>;
  using enum stock::AppendStatus;
  Log log;
  EXPECT_EQ(log.apply(Log::Append{7, "a", 0}).status, kStored);
  EXPECT_EQ(log.apply(Log::Append{7, "a", 0}).status, kDuplicate);
  EXPECT_EQ(log.apply(Log::Append{8, "b", 0}).status, kWrongLast);
  log.apply(Log::Append{8});
  EXPECT_EQ(log.apply(Log::Append{8}).sequence, 3U);
  log.apply(Log::Purge{3});
  const Log::Batch batch = log.apply(Log::Read{1});
  EXPECT_EQ(batch.first, 3U);
  EXPECT_THAT(batch.records, ElementsAre(8));
}

TEST(StockServices, ALeaseGetsAHigherTokenWithEachGrant) {
  using stock::Leases;
  const detail::DesignSettings settings(kHolder, {});
  detail::Alarms alarms;
  MachineContext ctx(settings, alarms);
  Leases leases;
  EXPECT_EQ(leases.apply(Leases::Acquire{"a", "x", 1_s}, ctx).token, 1U);
  EXPECT_EQ(leases.apply(Leases::Acquire{"a", "y", 1_s}, ctx).holder, "x");
  leases.apply(Leases::Release{"a", 1}, ctx);
  EXPECT_TRUE(alarms.pending.empty());
  EXPECT_EQ(leases.apply(Leases::Acquire{"a", "y", 1_s}, ctx).token, 2U);
  leases.apply(Leases::Release{"a", 1}, ctx);
  EXPECT_EQ(leases.apply(Leases::Inspect{"a"}).holder, "y");
}

}  // namespace
}  // namespace seedbed::design_test
