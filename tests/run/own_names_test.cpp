// What the user wrote wins over anything newer. Every name that Seedbed has today, and will have,
// is used as a property, an invariant, an action and a workload, unless it has always been
// reserved.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>
#include <set>
#include <string>

#include "sim/check/history/check_report.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/public/run.h"
#include "sim/public/workload.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/migration/renames.h"
#include "tests/support/scenarios.h"

namespace seedbed::testing {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;

// These were taken in the first release that let users choose such a name. Never add to them.
constexpr std::string_view kReservedChecks = "assert, progress";
constexpr std::string_view kReservedActions = "at, every, from, id, one_of, until";

void add_keys(const Shape& shape, std::set<std::string>& names) {
  for (const FieldShape& field : shape.fields) {
    names.insert(field.name);
    add_keys(field.shape, names);
  }
  for (const Shape& part : shape.parts) add_keys(part, names);
}

/// Returns the names of all keys, faults, workloads and checks, and the invariants of Raft.
const std::set<std::string>& all_names() {
  static const std::set<std::string> kNames = [] {
    std::set<std::string> names = {"recovery", "simulation"};
    for (const migration::Rename& row : migration::renames()) names.emplace(row.former);
    add_keys(scenario_shape(), names);
    for (const ServerCheck& check : kServerChecks) names.emplace(check.name);
    for (const HistoryCheck* check : history_checks()) names.emplace(check->name);
    for (const InvariantInfo& info : find_protocol("raft")->invariants) names.emplace(info.name);
    for (const Workload* workload : all_workloads()) {
      names.emplace(workload->name);
      for (const WorkloadCheck& check : workload->checks) names.emplace(check.name);
    }
    return names;
  }();
  return kNames;
}

void for_each_name(std::string_view reserved, auto test) {
  ASSERT_THAT(all_names(), ::testing::IsSupersetOf({"durability", "sigterm", "persists", "watch"}));
  for (const std::string& name : all_names()) {
    SCOPED_TRACE(name);
    if (!list_contains(reserved, name)) test(name);
  }
}

std::optional<Scenario> scenario_of(const std::string& text) {
  ReadResult read = read_scenario("names.yaml", text, {});
  for (const ScenarioError& error : read.errors) ADD_FAILURE() << error.text();
  return std::move(read.scenario);
}

Result result_of(const std::string& text) {
  Simulation run(std::make_shared<const Scenario>(scenario_of(text).value()));
  run.to_end();
  Result result = judge(run);
  std::set<std::string> names;
  for (const CheckResult& check : result.checks) EXPECT_TRUE(names.insert(check.name).second);
  for (const NotChecked& check : result.not_checked) EXPECT_TRUE(names.insert(check.name).second);
  return result;
}

std::vector<std::string> names_with(const Result& result, Verdict verdict) {
  std::vector<std::string> names;
  for (const CheckResult& check : result.checks) {
    if (check.verdict == verdict) names.push_back(check.name);
  }
  return names;
}

/// Registers the protocol under a new name, and returns the start of a scenario for it.
std::string scenario_with(Protocol protocol) {
  static std::deque<std::string> names;
  static std::deque<Protocol> protocols;
  protocol.name = names.emplace_back(fmt::format("own{}", names.size()));
  EXPECT_TRUE(add_protocol(protocols.emplace_back(protocol)));
  return fmt::format("protocol: {}\nnodes: 1\nduration: 1s\nsettle: 1s\n", protocol.name);
}

struct DurableStore : Process<DurableStore, kv::Request> {
  void start(Context&, const Recovered& disk) {
    const auto log = disk.log<kv::Request>();
    for (auto i = log.first_index(); i <= log.last_index(); ++i) store.apply(log[i]);
  }
  void on(Context& ctx, const Envelope& from, const kv::Request& m) {
    ctx.append(m);
    if (const auto reply = store.apply(m)) ctx.reply(from, *reply);
  }
  kv::Store store;
};

struct VolatileStore : Process<VolatileStore, kv::Request> {
  void start(Context&, const Recovered&) {}
  void on(Context& ctx, const Envelope& from, const kv::Request& m) {
    if (const auto reply = store.apply(m)) ctx.reply(from, *reply);
  }
  kv::Store store;
};

constexpr Protocol kStore = {.name = "store", .workload = "kv", .make = kMake<DurableStore>};
constexpr auto kVolatileStore = define_protocol<VolatileStore>(kStore);
const std::string kClients = "workload: { kind: kv, clients: 1, rate: 50/s, keys: 20 }\n";
const std::string kCrash = "chaos: [{ at: 800ms, crash: n1, for: 10ms }]\n";

TEST(OwnNames, TheBuilderRunsItsServerAndNotThatOfTheDescription) {
  EXPECT_EQ(result_of(scenario_with(kStore) + kClients + kCrash).verdict, Verdict::kPass);
  EXPECT_EQ(result_of(scenario_with(kVolatileStore) + kClients + kCrash).verdict, Verdict::kFail);
  EXPECT_TRUE(define_protocol<VolatileStore>(*find_protocol("raft")).base.parameters.empty());
}

TEST(OwnNames, APropertyCanHaveAnyName) {
  const std::string raft = "protocol: raft\nnodes: 1\nduration: 1s\nsettle: 1s\n" + kClients;
  for_each_name(kReservedChecks, [&](const std::string& name) {
    const auto with_property = [&](std::string_view condition) {
      return fmt::format("check: [{{ name: '{}', always: {} }}]\n", name, condition);
    };
    scenario_of("protocol: servers\nwith: { command: sleep 9 }\n" + with_property("up >= 0"));
    const std::string expect = fmt::format("expect: {{ violates: '{}' }}\n", name);
    const Result held = result_of(raft + with_property("up >= 0"));
    EXPECT_THAT(names_with(held, Verdict::kPass), Contains(name));
    EXPECT_TRUE(held.as_expected) << failures(held);
    const Result broken = result_of(raft + with_property("up > 1") + expect);
    EXPECT_THAT(names_with(broken, Verdict::kFail), ElementsAre(name));
    EXPECT_TRUE(broken.as_expected);
  });
}

TEST(OwnNames, APropertyDoesNotHideTheCheckWhoseNameItTakes) {
  const std::string text = scenario_with(kVolatileStore) + kClients + kCrash +
                           "check: [recovery, { name: durability, always: up >= 0 }]\n";
  EXPECT_THAT(names_with(result_of(text), Verdict::kFail), ElementsAre("built-in durability"));
  EXPECT_FALSE(result_of(text + "expect: { violates: durability }").as_expected);
  EXPECT_TRUE(result_of(text + "expect: { violates: built-in durability }").as_expected);
}

struct NamedInvariant {
  // NOLINTBEGIN: The test changes these between runs.
  static inline std::string_view kName;
  static inline bool holds = true;
  // NOLINTEND
  void after(const Servers<DurableStore>&, NodeId node, const DurableStore&, Report& report) const {
    report.examined();
    if (!holds) report.fail("broken", {node}, "it is broken");
  }
};

TEST(OwnNames, AnInvariantCanHaveAnyName) {
  for_each_name(kReservedChecks, [](const std::string& name) {
    static std::deque<InvariantInfo> infos;
    static constexpr MakeWatch kWatches[] = {&make_watch<DurableStore, NamedInvariant>};
    NamedInvariant::kName = name;
    Protocol protocol = kStore;
    protocol.invariants = {&infos.emplace_back(InvariantInfo{.name = name}), 1};
    protocol.watches = kWatches;
    const std::string text = scenario_with(protocol) + kClients;
    NamedInvariant::holds = true;
    const Result held = result_of(text + fmt::format("check: ['{}']", name));
    EXPECT_THAT(names_with(held, Verdict::kPass), Contains(name));
    EXPECT_TRUE(held.as_expected) << failures(held);
    NamedInvariant::holds = false;
    const Result broken = result_of(text + fmt::format("expect: {{ violates: '{}' }}", name));
    EXPECT_THAT(names_with(broken, Verdict::kFail), ElementsAre(name));
    EXPECT_TRUE(broken.as_expected);
  });
}

TEST(OwnNames, AnActionCanHaveAnyName) {
  for_each_name(kReservedActions, [](const std::string& name) {
    static std::deque<ProtocolAction> actions;
    const auto act = [](World&, const std::vector<NodeId>& who) { return who; };
    Protocol protocol = kStore;
    protocol.actions = {&actions.emplace_back(ProtocolAction{.name = name, .act = act}), 1};
    const std::string text = scenario_with(protocol) + kClients +
                             fmt::format("chaos: [{{ at: 100ms, '{}': n1 }}]", name);
    const Result result = result_of(text);
    ASSERT_EQ(result.faults.size(), 1U);
    EXPECT_EQ(result.faults[0].info, &faults::kAction);
    EXPECT_TRUE(result.as_expected) << failures(result);
  });
}

struct NamedPing {};
struct PingServer : Process<PingServer, ops::Request<NamedPing>> {
  void start(Context&, const Recovered&) {}
  void on(Context& ctx, const Envelope& from, const ops::Request<NamedPing>& m) const {
    ctx.reply(from, m.ok());
  }
};
struct PingClient : ops::Client<PingClient, ops::NoSettings, NamedPing> {
  void next(Context& ctx) { call(ctx, NamedPing{}); }
};

TEST(OwnNames, AWorkloadCanHaveAnyNameThatNoOtherWorkloadHas) {
  for_each_name("", [](const std::string& name) {
    const bool is_taken = find_workload(name) != nullptr;
    static std::deque<Workload> workloads;
    static std::deque<const Workload*> lists;
    lists.push_back(&workloads.emplace_back(PingClient::workload(name, "", {})));
    if (is_taken) {
      EXPECT_FALSE(add_workload(workloads.back()));
      return;
    }
    const Result result = result_of(
        scenario_with(
            {.workload = name, .make = kMake<PingServer>, .workloads = {&lists.back(), 1}}) +
        fmt::format("workload: {{ kind: '{}', clients: 1, rate: 10/s }}", name));
    EXPECT_GT(result.ok, 0U);
    EXPECT_TRUE(result.as_expected) << failures(result);
  });
}

}  // namespace
}  // namespace seedbed::testing
