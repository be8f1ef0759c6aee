// `seedbed check FILE`, without options, repeats the checks of the run that wrote the file. Both
// take only reads after the settling time for final.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "sim/check/history/check_report.h"
#include "sim/check/history/recorded.h"
#include "sim/interfaces/values.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/workload/words.h"
#include "sim/workload/workload.h"
#include "sim/world/context.h"
#include "tests/support/scenarios.h"

namespace seedbed {
namespace {

/// One server for the workloads that otherwise only real programs serve. Its log has one partition.
class SmallServices : public Process<SmallServices, values::Request> {
 public:
  void start(Context&, const Recovered&) {}
  void on(Context& ctx, const Envelope& from, const values::Request& m) {
    ctx.reply(from, values::Reply{m.id, values::Outcome::kDone, answer(m)});
  }

 private:
  std::string answer(const values::Request& m) {
    if (m.function == "echo") return m.value;
    if (m.function == "generate") return std::to_string(++ids_);
    if (m.function == "acquire") return std::to_string(++ids_);
    if (m.function == "release") return "true";
    if (m.function == "enqueue") return log_.push_back(m.value), "";
    if (m.function == "dequeue") return ids_ < std::ssize(log_) ? log_[std::size_t(ids_++)] : "nil";
    if (m.function == "put" || m.function == "delete") {
      log_.push_back(fmt::format("[{} {}]", log_.size() + 1, m.value));
      return std::to_string(log_.size());
    }
    if (m.function == "watch") {
      return fmt::format("[{}]", fmt::join(std::span(log_).subspan(std::stoul(m.value)), " "));
    }
    Words words(m.value);
    words.eat(m.function == "send" ? "[" : "{");
    words.number();
    const auto number = static_cast<std::size_t>(words.number().value_or(0));
    if (m.function == "send") {
      log_.push_back(fmt::format("[{} {}]", log_.size(), number));
      return std::to_string(log_.size() - 1);
    }
    if (m.function != "poll") return "{}";
    return fmt::format("{{0 [{}]}}", fmt::join(std::span(log_).subspan(number), " "));
  }

  int ids_ = 0;
  std::vector<std::string> log_;
};

constinit const Protocol kSmallServices = {
    .name = "small-services",
    .title = "Small services",
    .paper = "none",
    .about = "One server answers every request.",
    .workload = "echo, lock, log, queue, unique-ids, watch",
    .make = [](std::span<const Value>) -> std::unique_ptr<ProcessBase> {
      return std::make_unique<SmallServices>();
    }};

std::shared_ptr<Scenario> scenario_from_text(const std::string& text, std::uint64_t seed = 1) {
  const ReadResult read = read_scenario("test.yaml", text, {});
  if (!read.scenario) throw std::runtime_error(read.errors.front().text());
  auto scenario = std::make_shared<Scenario>(*read.scenario);
  scenario->world.seed = seed;
  return scenario;
}

std::shared_ptr<Scenario> short_run_of(const Workload& workload) {
  if (kSmallServices.offers(workload.service)) {
    auto scenario = testing::quiet(kSmallServices, 1);
    scenario->duration = 2_s;
    scenario->workload = {.clients = 1, .rate_millihertz = 20'000, .keys = 1};
    scenario->workload->kind = &workload;
    return scenario;
  }
  static const std::map<std::string_view, std::string_view> kProtocols = {
      {"bank", "two_phase_commit"},  {"broadcast", "gossip"},
      {"calls", "services"},         {"counter", "crdt"},
      {"documents", "crdt"},         {"kv", "raft"},
      {"lookup", "chord"},           {"membership", "swim"},
      {"messages", "message_queue"}, {"set", "crdt"},
      {"tables", "shared_tables"},   {"txn", "two_phase_commit"},
      {"workflow", "saga"}};
  return scenario_from_text(fmt::format(
      "protocol: {}\nnodes: 5\nduration: 3s\nworkload: {{ kind: {}, clients: 3, rate: 30/s }}\n",
      kProtocols.at(workload.name), workload.name));
}

struct BothVerdicts {
  std::optional<Verdict> of_run;  // the worst of its checks of the history, if it has any
  std::string model;
  CheckReport of_file;
};

BothVerdicts run_and_check(std::shared_ptr<const Scenario> scenario) {
  seedbed::Run run(std::move(scenario));
  run.to_end();
  BothVerdicts both;
  for (const CheckResult& check : judge(run).checks) {
    if (check.kind != "history") continue;
    both.of_run = worse(both.of_run.value_or(Verdict::kPass), check.verdict);
  }
  const std::string text = recorded_history(run);
  const std::string_view format = history::guess_format(text);
  const Recognised found = recognise({text, format});
  if (found.check == nullptr) throw std::runtime_error("not recognised: " + text.substr(0, 200));
  both.model = found.check->name;
  both.of_file = judge_levels(*found.check, {text, format, ""}, {.level = "", .init = found.init},
                              found.levels);
  return both;
}

std::vector<std::string_view> workloads_with_checks(bool checks = true) {
  std::vector<std::string_view> names;
  for (const Workload* workload : all_workloads()) {
    if (workload->runs_commands) continue;  // No model offers it.
    if (workload->checks.empty() != checks) names.push_back(workload->name);
  }
  return names;
}

class HistoryOfWorkload : public ::testing::TestWithParam<std::string_view> {};

TEST_P(HistoryOfWorkload, PassesAsItsRunDid) {
  const BothVerdicts both = run_and_check(short_run_of(*find_workload(GetParam())));
  EXPECT_EQ(both.of_run, Verdict::kPass);
  EXPECT_EQ(both.of_file.verdict, Verdict::kPass) << both.model << ": " << both.of_file.message;
}

INSTANTIATE_TEST_SUITE_P(All, HistoryOfWorkload, ::testing::ValuesIn(workloads_with_checks()),
                         [](const auto& test) {
                           return testing::test_name(std::string(test.param));
                         });

TEST(RecognisedHistory, OfWorkloadsThatOnlyInvariantsCheck) {
  std::map<std::string, Verdict> verdicts;
  for (const std::string_view name : workloads_with_checks(false)) {
    const BothVerdicts both = run_and_check(short_run_of(*find_workload(name)));
    verdicts[both.model] = both.of_file.verdict;
  }
  const std::map<std::string, Verdict> expected = {
      {"calls", Verdict::kUnknown}, {"tables", Verdict::kPass}, {"workflow", Verdict::kPass}};
  EXPECT_EQ(verdicts, expected);
}

TEST(RecognisedHistory, FailsAsItsRunDid) {
  for (const char* name :
       {"regressions/gossip-forgets-deaths.yaml", "regressions/plumtree-never-grafts.yaml",
        "quorum_store/cart-latest.yaml"}) {
    const BothVerdicts both = run_and_check(testing::read(name));
    EXPECT_EQ(both.of_run, Verdict::kFail) << name;
    EXPECT_EQ(both.of_file.verdict, Verdict::kFail) << name;
  }
}

TEST(RecognisedHistory, IsCheckedAtTheLevelsOfItsScenario) {
  const auto scenario = testing::read("regressions/raft-reads-locally.yaml", /*seed=*/26);
  const BothVerdicts strict = run_and_check(scenario);
  EXPECT_EQ(strict.of_run, Verdict::kFail);
  EXPECT_EQ(strict.of_file.verdict, Verdict::kFail);
  scenario->checks = {{"monotonic-writes"}};
  const BothVerdicts both = run_and_check(scenario);
  EXPECT_EQ(both.of_file.level, "monotonic-writes");
  EXPECT_EQ(both.of_run, Verdict::kPass);
  EXPECT_EQ(both.of_file.verdict, Verdict::kPass);
}

class ReadsOnTheWay : public ::testing::TestWithParam<std::string_view> {};

/// Reads are frequent, so most runs have one between the last add and its arrival at the other
/// servers.
TEST_P(ReadsOnTheWay, AreNotFinal) {
  const std::string text = fmt::format(
      "protocol: crdt\nnodes: 3\nduration: 1s\nnetwork: {{ latency: 40ms }}\n"
      "workload: {{ kind: {}, clients: 3, rate: 100/s, reads: 80% }}\n",
      GetParam());
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const BothVerdicts both = run_and_check(scenario_from_text(text, seed));
    EXPECT_EQ(both.of_run, Verdict::kPass) << seed;
    EXPECT_EQ(both.of_file.verdict, Verdict::kPass) << seed << ": " << both.of_file.message;
  }
}

TEST_P(ReadsOnTheWay, AreNotFinalInAScriptEither) {
  const auto verdict_with_read_at = [](std::string_view time) {
    return run_and_check(scenario_from_text(
                             fmt::format("protocol: crdt\nnodes: 3\nduration: 10s\nsettle: 4s\n"
                                         "workload:\n  kind: {}\n  clients: 2\n  operations:\n"
                                         "    - {{ at: 1s, client: c1, add: 7 }}\n"
                                         "    - {{ at: {}, client: c2, read: nil }}\n",
                                         GetParam(), time)))
        .of_file.verdict;
  };
  EXPECT_EQ(verdict_with_read_at("1500ms"), Verdict::kUnknown);
  EXPECT_EQ(verdict_with_read_at("3s"), Verdict::kPass);
}

INSTANTIATE_TEST_SUITE_P(Workloads, ReadsOnTheWay, ::testing::Values("set", "counter"));

}  // namespace
}  // namespace seedbed
