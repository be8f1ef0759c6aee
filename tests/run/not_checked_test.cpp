// A check passes only if it applied and had something to examine, and no failure hides another.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <vector>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/run/declared_checks.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/yaml/errors.h"
#include "sim/workload/workload.h"
#include "sim/world/context.h"
#include "tests/run/placed.h"
#include "tests/support/scenarios.h"

namespace seedbed::accounting {
namespace {

using ::testing::HasSubstr;

std::shared_ptr<Scenario> parsed(const std::string& text,
                                 const std::vector<Setting>& settings = {}) {
  const ReadResult read = read_scenario("case.yaml", text, settings);
  for (const ScenarioError& error : read.errors) ADD_FAILURE() << error.text();
  return std::make_shared<Scenario>(read.scenario.value());
}

Result ended(const std::shared_ptr<const Scenario>& scenario) {
  Simulation run(scenario);
  run.to_end();
  return judge(run);
}
Result ended(const std::string& text, const std::vector<Setting>& settings = {}) {
  return ended(parsed(text, settings));
}

/// "pass", "fail", "unknown", or "not checked: REASON"; "absent" if the result omits the check.
std::string status(const Result& result, std::string_view name) {
  const auto check = std::ranges::find(result.checks, name, &CheckResult::name);
  if (check != result.checks.end()) return std::string(name_of(check->verdict));
  const auto skipped = std::ranges::find(result.not_checked, name, &NotChecked::name);
  return skipped == result.not_checked.end() ? "absent" : "not checked: " + skipped->reason;
}

// --- every built-in invariant

class EveryInvariant : public ::testing::TestWithParam<const Protocol*> {
 protected:
  /// Half a second of each variant, with clients of the first service that the protocol offers.
  static std::vector<std::shared_ptr<Scenario>> short_runs() {
    const Protocol& protocol = *GetParam();
    std::vector<std::string> variants = {""};
    for (const VariantInfo& variant : protocol.variants) variants.emplace_back(variant.name);
    std::vector<std::shared_ptr<Scenario>> scenarios;
    for (const std::string& variant : variants) {
      const auto scenario = testing::quiet_and_placed(protocol, 5);
      scenario->variant = variant;
      set_variant(*scenario);
      scenario->duration = 500_ms;
      scenario->settle = 200_ms;
      const std::string_view service = protocol.workload.substr(0, protocol.workload.find(", "));
      const auto workload = std::ranges::find(all_workloads(), service, &Workload::service);
      if (workload != all_workloads().end()) {
        scenario->workload = WorkloadConfig{.clients = 2, .rate_millihertz = 20'000};
        scenario->workload->kind = *workload;
      }
      scenarios.push_back(scenario);
    }
    return scenarios;
  }

  static void set_variant(Scenario& scenario) {
    const auto& parameters = scenario.protocol->parameters;
    for (const VariantInfo& variant : scenario.protocol->variants) {
      if (variant.name != scenario.variant) continue;
      for (const VariantInfo::Setting& setting : variant.settings) {
        const auto parameter = std::ranges::find(parameters, setting.parameter, &Parameter::name);
        scenario.parameters[static_cast<std::size_t>(parameter - parameters.begin())] =
            setting.value;
      }
    }
  }
};

TEST_P(EveryInvariant, IsEvaluatedOrHasAReason) {
  for (const auto& scenario : short_runs()) {
    Simulation run(scenario);
    run.to_end();
    const Result result = judge(run);
    for (const InvariantInfo& info : GetParam()->invariants) {
      SCOPED_TRACE(scenario->variant + " " + std::string(info.name));
      EXPECT_EQ(std::ranges::count(result.checks, info.name, &CheckResult::name) +
                    std::ranges::count(result.not_checked, info.name, &NotChecked::name),
                1);
      const Coverage coverage = run.invariants().coverage(info.name);
      EXPECT_EQ(coverage.vacuous_if.find("report.examined"), std::string_view::npos)
          << "it needs a kVacuousIf";
      EXPECT_NE(status(result, info.name), "not checked: ");
      EXPECT_TRUE(coverage.examined || status(result, info.name) != "pass");
    }
  }
}

TEST_P(EveryInvariant, PassesByNameOnlyAfterAnEvaluation) {
  for (const auto& scenario : short_runs()) {
    scenario->on_violation = OnViolation::kContinue;
    scenario->checks.emplace();
    for (const InvariantInfo& info : GetParam()->invariants)
      scenario->checks->emplace_back(info.name);
    Simulation run(scenario);
    run.to_end();
    const Result result = judge(run);
    for (const InvariantInfo& info : GetParam()->invariants) {
      SCOPED_TRACE(scenario->variant + " " + std::string(info.name));
      const Coverage coverage = run.invariants().coverage(info.name);
      const bool evaluated = coverage.examined && coverage.skipped.empty();
      EXPECT_THAT(status(result, info.name),
                  ::testing::AnyOf(evaluated ? "pass" : "unknown", "fail"));
    }
  }
}

/// Nothing happens before the first event, so nothing can pass.
TEST_P(EveryInvariant, DoesNotPassARunWithoutEvents) {
  const Result result = judge(Simulation(testing::quiet_and_placed(*GetParam(), 5)));
  for (const InvariantInfo& info : GetParam()->invariants) {
    EXPECT_THAT(status(result, info.name), ::testing::StartsWith("not checked: ")) << info.name;
  }
}

std::vector<const Protocol*> protocols_with_invariants() {
  std::vector<const Protocol*> protocols;
  for (const Protocol* protocol : all_protocols()) {
    if (!protocol->invariants.empty()) protocols.push_back(protocol);
  }
  return protocols;
}

INSTANTIATE_TEST_SUITE_P(Registry, EveryInvariant, ::testing::ValuesIn(protocols_with_invariants()),
                         [](const auto& tested) { return std::string(tested.param->name); });

// --- protections that are switched off

struct SwitchedOff {
  std::string check;
  std::string scenario;
};

class WithoutItsProtection : public ::testing::TestWithParam<SwitchedOff> {};

TEST_P(WithoutItsProtection, IsNotCheckedByDefaultAndFailsByName) {
  const auto& [check, scenario] = GetParam();
  EXPECT_THAT(status(ended(scenario), check),
              ::testing::AllOf(::testing::StartsWith("not checked: "), HasSubstr("guarantee")));
  EXPECT_EQ(status(ended(scenario, {{"check", "[" + check + "]"}}), check), "fail");
}

const std::string kStaleCache = R"(
protocol: cache
variant: aside
with: { leases: false, ttl: 0s }
nodes: 5
duration: 5s
network: { latency: 1ms..20ms }
workload: { kind: kv, clients: 4, rate: 100/s }
)";
const std::string kDualWrite = R"(
protocol: derived_data
variant: dual_write
with: { takes: 5ms..15ms }
nodes: 5
duration: 4s
workload: { kind: kv, clients: 8, rate: 200/s, keys: 200, mix: { read: 10%, write: 90% } }
chaos: [{ every: 700ms, crash: source, for: 100ms }]
)";
const std::string kCutOffLeader = R"(
protocol: replication
nodes: 5
duration: 8s
settle: 2s
workload: { kind: kv, clients: 4, rate: 50/s }
chaos: [{ at: 2s, isolate: leader, for: 4s }]
)";
const std::string kAcksLeader = R"(
protocol: event_log
nodes: 5
with: { acks: leader, partitions: 2, broker_timeout: 2s, lag: 2s, session: 6s }
duration: 60s
workload: { kind: messages, clients: 4, rate: 10/s, keys: 16, timeout: 5s }
chaos: [{ at: 2s, partition: [[n1, n3, n5], [n2, n4]], for: 5s }]
)";
const std::string kUnordered = R"(
protocol: logical_clocks
with: { order: none }
nodes: 4
duration: 2s
settle: 2s
network: { latency: 1ms..80ms }
workload: { kind: broadcast, clients: 4, rate: 50/s }
)";

INSTANTIATE_TEST_SUITE_P(
    Invariants, WithoutItsProtection,
    ::testing::Values(
        SwitchedOff{"no_stale_set", kStaleCache}, SwitchedOff{"one_fills", kStaleCache},
        SwitchedOff{"linearizable", kCutOffLeader + "variant: async"},
        SwitchedOff{"views_agree", kDualWrite}, SwitchedOff{"published_or_pending", kDualWrite},
        SwitchedOff{"acknowledged_is_kept", kCutOffLeader + "variant: async"},
        SwitchedOff{"acknowledged_is_kept", kCutOffLeader + "with: { fall_back: 100ms }"},
        SwitchedOff{"acknowledged_is_kept", kAcksLeader}, SwitchedOff{"causes_first", kUnordered},
        SwitchedOff{"one_order", kUnordered}, SwitchedOff{"in_time", R"(
protocol: services
with: { deadlines: false, timeout: 100ms }
duration: 1s
workload:
  kind: calls
  rate: 100/s
  services: [{ service: a, calls: [b] }, { service: b, takes: 50ms }]
)"}),
    [](const auto& tested) { return fmt::format("{}_{}", tested.index, tested.param.check); });

TEST(NotChecked, ARunThatIsTooShortDoesNotPass) {
  const std::string text =
      "{ protocol: derived_data, nodes: 5, duration: 1s, settle: 2s,"
      "  workload: { kind: kv, rate: 20/s } }";
  EXPECT_THAT(status(ended(text), "views_agree"), HasSubstr("the run was too short"));
  EXPECT_EQ(ended(text, {{"check", "[views_agree]"}}).verdict, Verdict::kUnknown);
  EXPECT_EQ(status(ended(text, {{"settle", "6s"}}), "views_agree"), "pass");
}

TEST(NotChecked, AHistoryCheckNeedsSomethingToExamine) {
  const std::string writes =
      "{ protocol: raft, duration: 2s, settle: 1s, workload: { kind: kv,"
      "  operations: [{ at: 1s, client: c1, write: 0, value: 1 }] } }";
  EXPECT_EQ(status(ended(writes), "linearizable"), "not checked: no read or cas succeeded");
  EXPECT_EQ(ended(writes, {{"check", "[linearizable]"}}).verdict, Verdict::kUnknown);
  EXPECT_EQ(
      status(ended(writes, {{"chaos", "[{ at: 0.5s, fail_permanently: all }]"}}), "linearizable"),
      "not checked: no operation succeeded");
  const std::string views = "{ protocol: heartbeat, duration: 2s, workload: { kind: membership } }";
  EXPECT_THAT(status(ended(views), "view_completeness"), HasSubstr("detected_within"));
  EXPECT_EQ(ended(views, {{"check", "[view_completeness]"}}).verdict, Verdict::kUnknown);
}

// --- plugins

class Idle : public Process<Idle, kv::Request> {
 public:
  void start(Context&, const Recovered&) {}
  void on(Context&, const Envelope&, const kv::Request&) {}
};
struct NeverConcerned {
  static constexpr std::string_view kName = "never_concerned";
  static bool concerned(NodeId, const Idle&) { return false; }
  void after(const Servers<Idle>&, NodeId, const Idle&, Report&) {}
};
struct ReturnsEarly {
  static constexpr std::string_view kName = "returns_early";
  static constexpr std::string_view kVacuousIf = "nothing was stored";
  void after(const Servers<Idle>&, NodeId, const Idle&, Report&) {}
};
struct AsReleased {
  static constexpr std::string_view kName = "as_released";
  void after(const Servers<Idle>&, NodeId, const Idle&, Report&) {}
};
struct FailsAtTheEnd {
  static constexpr std::string_view kName = "fails_at_the_end";
  void after(const Servers<Idle>&, NodeId, const Idle&, Report&) {}
  static void at_end(const Servers<Idle>&, Report& report) { report.fail("late", {}, "late"); }
};
constexpr std::array kIdleInvariants = {InvariantInfo{NeverConcerned::kName, "", ""},
                                        InvariantInfo{ReturnsEarly::kName, "", ""},
                                        InvariantInfo{AsReleased::kName, "", ""}};
constexpr std::array<MakeWatch, 2> kIdleWatches = {
    &make_watch<Idle, NeverConcerned, ReturnsEarly, AsReleased>, &make_watch<Idle, FailsAtTheEnd>};
constinit const Protocol kIdle = {
    .name = "idle",
    .invariants = kIdleInvariants,
    .watches = kIdleWatches,
    .make = [](std::span<const Value>) -> std::unique_ptr<ProcessBase> {
      return std::make_unique<Idle>();
    },
};

TEST(NotChecked, APluginsInvariantCannotSwitchItselfOffSilently) {
  const Result result = ended(testing::quiet(kIdle));
  const std::string never_examined = "not checked: it never called `report.examined()`";
  EXPECT_EQ(status(result, "never_concerned"), never_examined);
  EXPECT_EQ(status(result, "returns_early"), "not checked: nothing was stored");
  EXPECT_EQ(status(result, "as_released"), never_examined);
  EXPECT_EQ(status(result, "fails_at_the_end"), "fail") << "although the table omits it";
}

TEST(DeclaredChecks, NeedAnImplementation) {
  Protocol protocol = kIdle;
  EXPECT_EQ(unimplemented_check(protocol), "");
  std::array checks = {WorkloadCheck{"fencing", "", "", ""}};
  Workload leases = {.name = "leases", .checks = checks};
  const std::array<const Workload*, 1> workloads = {&leases};
  protocol.workloads = workloads;
  EXPECT_THAT(unimplemented_check(protocol), HasSubstr("nothing implements the check 'fencing'"));
  leases.judged_as = [](const WorkloadConfig&) -> std::string_view { return "fencing"; };
  EXPECT_THAT(unimplemented_check(protocol), HasSubstr("'fencing' is not a history check"));
  leases.judged_as = [](const WorkloadConfig&) -> std::string_view { return "fenced-lock"; };
  EXPECT_EQ(unimplemented_check(protocol), "");
  checks[0].level = "monotonic";
  EXPECT_THAT(unimplemented_check(protocol), HasSubstr("has no level 'monotonic'"));
  protocol.watches = {};
  EXPECT_THAT(unimplemented_check(protocol), HasSubstr("the invariant 'never_concerned'"));
  Protocol built_in;
  built_in.workloads = all_workloads();
  EXPECT_EQ(unimplemented_check(built_in), "");
}

// --- several failures

const std::string kTwoFailures = R"(
protocol: raft
duration: 2s
settle: 1s
check:
  - { name: early, always: time < 1s }
  - { name: late, always: time < 2s }
  - { name: holds, always: up > 0 or time < 1s }
)";

TEST(Expect, ASecondViolationFailsTheRunUnlessItIsListed) {
  const auto with = [](const std::string& violates) {
    return ended(kTwoFailures, {{"on_violation", "continue"}, {"expect.violates", violates}});
  };
  EXPECT_FALSE(with("early").as_expected);
  EXPECT_EQ(with("early").first_violation.value().check, "late") << "which a sweep reports";
  EXPECT_TRUE(with("[early, late]").as_expected);
  EXPECT_TRUE(with("[late, early]").as_expected);
  EXPECT_EQ(with("[late, early]").first_violation.value().check, "late");
  EXPECT_FALSE(with("[early, late, holds]").as_expected);
}

TEST(Expect, TheRunContinuesUntilAllListedChecksHaveFailed) {
  EXPECT_LT(ended(kTwoFailures, {{"expect.violates", "early"}}).simulated, Time{} + 2_s);
  const Result both = ended(kTwoFailures, {{"expect.violates", "[early, late]"}});
  EXPECT_TRUE(both.as_expected);
  EXPECT_LT(both.simulated, Time{} + 3_s);
}

TEST(Expect, ManyViolationsOfOneCheckDoNotHideAnother) {
  const Result result = ended(
      kUnordered + "on_violation: continue\ncheck: [one_order, { name: late, always: time < 3s }]");
  EXPECT_EQ(result.checks.at(0).violations.size(), 100U);
  const auto late = std::ranges::find(result.checks, "late", &CheckResult::name);
  EXPECT_EQ(late->violations.size(), 1U);
}

TEST(Expect, RefusesAListThatCannotBeMet) {
  for (const std::string violates : {"[]", "[early, early]", "[early, unheard-of]"}) {
    const std::vector<Setting> settings = {{"expect.violates", violates}};
    EXPECT_FALSE(read_scenario("case.yaml", kTwoFailures, settings).scenario) << violates;
  }
}

TEST(Expect, AShrunkFileListsEveryCheckThatFails) {
  Errors errors({"case.yaml"});
  const std::string text = kTwoFailures + "on_violation: continue\n";
  const Reproduction found{"case.yaml", parse_yaml(text, 0, "", errors).value(), 1, nullptr};
  const auto written = parsed(document_of(expecting_its_violations(found)));
  EXPECT_THAT(written->expected_violations, ::testing::ElementsAre("early", "late"));
  EXPECT_TRUE(ended(written).as_expected);
}

TEST(Always, IsEvaluatedWhileNothingHappens) {
  const auto status_of = [](const std::string& formula) {
    return status(ended("{ protocol: two_phase_commit, duration: 3s, check: [{ name: p, always: " +
                        formula + " }] }"),
                  "p");
  };
  EXPECT_EQ(status_of("time < 4s"), "fail");
  EXPECT_EQ(status_of("time < 13s"), "fail");
  EXPECT_EQ(status_of("time <= 13s"), "pass");
  EXPECT_EQ(status_of("time <= 5s or time >= 6s"), "fail");
  EXPECT_EQ(status_of("time < 5s or up == 3"), "pass");
}

TEST(LeadsTo, IsUnknownIfNothingTriggersIt) {
  const Result result = ended(
      "{ protocol: raft, duration: 1s, settle: 0s, check: [{ name: p,"
      "  leads_to: { from: fault crash, to: up == 3, within: 1s } }] }");
  EXPECT_EQ(status(result, "p"), "unknown");
}

// --- liveness

TEST(RecoveryCheck, ContinuesAfterARecordWasLost) {
  EXPECT_EQ(status(ended(kAcksLeader), "recovery"), "pass");
  // With `acks: leader`, in_order is checked only if the scenario names it.
  const Result one_at_a_time =
      ended(kAcksLeader, {{"check", "[in_order]"}, {"with.max_in_flight", "1"}});
  EXPECT_EQ(status(one_at_a_time, "in_order"), "pass");
}

TEST(RecoveryCheck, IsEvaluatedAfterAPermanentLoss) {
  const std::string text = R"(
protocol: services
with: { connections: 1, balance: round_robin, eject: false, breaker: false }
duration: 25s
workload:
  kind: calls
  rate: 10/s
  services: [{ service: client, takes: 0s, calls: [backend] }, { service: backend, instances: 4 }]
chaos: [{ at: 2s, leave: n2 }]
)";
  EXPECT_EQ(status(ended(text), "recovery"), "pass") << "it opens a new connection";
  EXPECT_EQ(status(ended(text, {{"with.use", "50%"}}), "recovery"), "fail") << "n2 ran alone";
  EXPECT_THAT(status(ended(text, {{"chaos", "[{ at: 2s, fail_permanently: n1 }]"}}), "recovery"),
              HasSubstr("the service 'client' is permanently lost"));
}

TEST(RecoveryCheck, DoesNotBlameFaultsForARateLimit) {
  const std::string text =
      "{ protocol: services, with: { limit: 2/s }, duration: 25s,"
      "  workload: { kind: calls, clients: 2, rate: 20/s } }";
  EXPECT_THAT(status(ended(text), "recovery"), HasSubstr("no fault caused the failures"));
  EXPECT_EQ(status(ended(text, {{"chaos", "[{ at: 1s, pause: n2, for: 1s }]"}}), "recovery"),
            "pass");
  const Setting peak = {"workload.rate", "[{ from: 0s, rate: 99/s }, { from: 20s, rate: 20/s }]"};
  EXPECT_EQ(status(ended(text, {peak}), "recovery"), "pass");
}

TEST(ProgressCheck, ExcusesWhatACorrectProtocolRejects) {
  const std::string store =
      "{ protocol: quorum_store, duration: 3s, settle: 1s,"
      "  workload: { kind: kv, rate: 50/s } }";
  EXPECT_EQ(status(ended(store), "progress"), "pass") << "it declares that it has no cas";
  const Result contended = ended(
      "{ protocol: raft, duration: 1s, settle: 1s, network: { latency: 20ms }, workload: { kind: "
      "kv,"
      "  clients: 8, keys: 1, rate: 1000/s, mix: { read: 8%, write: 90%, cas: 2% } } }");
  EXPECT_THAT(status(contended, "progress"),
              ::testing::ContainsRegex("0 of .* `cas` operations succeeded, which may be"));
}

// --- false alarms and event numbers

TEST(Deletions, ACrashTakesBackAnUnsyncedOne) {
  const Result result = ended(R"(
protocol: quorum_store
duration: 5s
network: { latency: 1ms }
disk: { sync: 20ms }
workload:
  kind: kv
  clients: 1
  operations:
    - { at: 1s, client: c1, write: 0, value: 1 }
    - { at: 1.5s, client: c1, delete: 0 }
    - { at: 12s, client: c1, read: 0 }
chaos: [{ at: 1.51s, crash: n3, for: 1s }]
)");
  EXPECT_EQ(status(result, "stays_deleted"), "pass");
}

TEST(Deletions, ALaterOneWinsOverItsSibling) {
  const Result result = ended(R"(
protocol: quorum_store
with: { read: 1, write: 1 }
duration: 10s
workload:
  kind: kv
  clients: 2
  operations:
    - { at: 3s, client: c2, write: 0, value: 1 }
    - { at: 5s, client: c1, delete: 0 }
    - { at: 18s, client: c2, read: 0 }
chaos: [{ at: 1s, partition: [[n1], [n2, n3]], for: 8s }]
)");
  EXPECT_EQ(status(result, "eventual"), "pass");
}

TEST(HistoryViolations, NameTheEventOfTheOffendingReply) {
  for (const char* file : {"raft-reads-locally", "chord-keeps-one-copy"}) {
    const std::string path =
        fmt::format("{}/scenarios/regressions/{}.yaml", testing::source_dir(), file);
    const auto scenario = std::make_shared<Scenario>(read_scenario_file(path, {}).scenario.value());
    const Violation violation = ended(scenario).first_violation.value();
    Simulation run(scenario);
    while (run.world().events() + 1 < violation.event) run.step();
    const std::size_t before = run.world().history().completions();
    run.step();
    EXPECT_EQ(run.world().history().completions(), before + 1) << file;
    EXPECT_EQ(run.world().now(), violation.at) << file;
  }
}

}  // namespace
}  // namespace seedbed::accounting
