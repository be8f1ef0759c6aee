// A run gets the verdict that `seedbed check` gives the history that it writes.
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "sim/check/history/check_report.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/workload/workload.h"
#include "tests/support/scenarios.h"

namespace seedbed {
namespace {

/// The report of `seedbed check` on the run's history, at the level of that check.
CheckReport judged_as_file(const Run& run, const std::string& text, const WorkloadCheck& asked) {
  const WorkloadConfig& config = *run.scenario().workload;
  const bool kv = config.kind->judged_as == nullptr;
  const HistoryCheck* check = find_history_check(kv ? "kv" : config.kind->judged_as(config));
  CheckOptions options{.level = std::string(kv ? asked.name : asked.level)};
  if (asked.level_of != nullptr) {
    const Duration settled = run.scenario().duration + run.scenario().settle / 2;
    options.level = asked.level_of(config, Time{} + settled);
  }
  if (options.level.empty() && !check->levels.empty()) options.level = check->levels[0];
  if (config.kind->initial != nullptr) options.init = config.kind->initial(config);
  return check->judge({text, "jepsen-edn", ""}, options);
}

class OneJudge : public ::testing::TestWithParam<std::string_view> {};

TEST_P(OneJudge, SaysTheSameOfARunAndOfItsHistory) {
  auto scenario = testing::read(std::string(GetParam()));
  const Workload& workload = *scenario->workload->kind;
  scenario->checks.emplace();
  for (const WorkloadCheck& check : workload.checks) scenario->checks->emplace_back(check.name);
  seedbed::Run run(scenario);
  run.to_end();
  ASSERT_FALSE(run.stopped_early());
  const std::string text = recorded_history(run);
  std::size_t judged = 0;
  for (const CheckResult& found : judge(run).checks) {
    for (const WorkloadCheck& asked : workload.checks) {
      if (found.kind != "history" || found.name != asked.name) continue;
      const CheckReport report = judged_as_file(run, text, asked);
      // Only the run knows that its workload gave the check nothing to examine.
      const bool is_vacuous = found.note.starts_with("not checked: no ");
      EXPECT_EQ(report.verdict, is_vacuous ? Verdict::kPass : found.verdict)
          << found.name << report.message;
      if (found.verdict == Verdict::kFail) {
        EXPECT_EQ(report.shape, found.violations.front().shape);
        EXPECT_FALSE(found.violations.front().nodes.empty());
      }
      ++judged;
    }
  }
  EXPECT_GT(judged, 0U);
}

INSTANTIATE_TEST_SUITE_P(
    Workloads, OneJudge,
    ::testing::Values("raft/isolated-leader.yaml", "regressions/raft-applies-twice.yaml",
                      "regressions/raft-reads-locally.yaml", "two_phase_commit/calm.yaml",
                      "regressions/two_phase_commit-releases-early.yaml", "chord/calm.yaml",
                      "regressions/chord-keeps-one-copy.yaml", "gossip/lossy-network.yaml",
                      "regressions/plumtree-never-grafts.yaml", "swim/crashes.yaml"));

}  // namespace
}  // namespace seedbed
