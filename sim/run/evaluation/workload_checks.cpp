#include "sim/run/evaluation/workload_checks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/list_text.h"
#include "sim/check/history/families.h"
#include "sim/check/linearizability/kv_linearizability.h"
#include "sim/check/orders/kv_orders.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/evaluation/run_summary.h"
#include "sim/verdict/extension.h"
#include "sim/workload/typed_history.h"

namespace seedbed {

/// Returns the operation of `core` that returned at `at`, the writer of the value that it saw, and
/// the rest of `core`, latest first. The writer may have failed, and is then not part of `core`.
static Subjects kv_subjects(std::vector<Operation> core, Time at,
                            const std::vector<Operation>& operations) {
  if (core.empty()) return {};
  std::ranges::sort(core, std::greater{},
                    [&](const Operation& op) { return std::pair(op.returned_at == at, op.id); });
  const Operation offender = core.front();
  const bool is_read = offender.command.function == kv::Function::kRead;
  const kv::Value seen = is_read ? offender.result : offender.command.expected;
  const auto writer = std::ranges::find_if(operations, [&](const Operation& op) {
    return seen != kv::kNil && op.command.key == offender.command.key && op.command.value == seen;
  });
  if (writer != operations.end()) core.insert(core.begin() + 1, *writer);
  Subjects subjects;
  for (const Operation& op : core) {
    if (std::ranges::count(subjects.operations, op.id) > 0) continue;
    subjects.operations.push_back(op.id);
    if (op.command.value == kv::kNil) continue;
    subjects.values.push_back({"value", std::to_string(op.command.value)});
  }
  return subjects;
}

WorkloadChecks::WorkloadChecks(const Run& run) : run_(run), history_(history_of(run)) {
  history_.cache = std::make_shared<std::optional<history::Recorded>>();
}

CheckOutcome WorkloadChecks::evaluate(const WorkloadCheck& check) const {
  const auto because = [&](std::string_view why) {
    return NotChecked{std::string(check.name), "history", std::string(why)};
  };
  const Scenario& scenario = run_.scenario();
  const Workload& workload = *scenario.workload->kind;
  std::string level(detail::fixed_level(scenario, check));
  if (check.level_of != nullptr) {
    level = check.level_of(*scenario.workload, detail::final_reads_begin(run_));
    if (level.empty()) return because(check.without_level);
  }
  const bool is_kv = workload.judged_as == nullptr && check.run == nullptr;
  if (is_kv && run_.world().history().of_texts()) {
    return because("it applies only to key-value operations, and the workload has no `judged_as`");
  }
  std::string remark;
  CheckResult result = check.run != nullptr ? by_own_code(check)
                       : is_kv ? by_kv_order(check.name, level.empty() ? check.name : level)
                               : by_history_check(check, std::move(level), remark);
  if (result.verdict != Verdict::kPass) return result;
  // A passing history check has a note only if it found nothing to examine.
  for (const std::string& why :
       {result.note, lack_of(""), lack_of(workload.observers), lack_of(check.examines)}) {
    if (!why.empty()) return because(why);
  }
  const auto unfinished = scenario.protocol->unfinished;
  if (const std::string why = unfinished ? unfinished(run_.world()) : ""; !why.empty()) {
    return because(why);
  }
  result.note = std::move(remark);
  return result;
}

/// Only the earliest violation is reported, because later ones may be its consequences.
CheckResult WorkloadChecks::by_own_code(const WorkloadCheck& check) const {
  ops::Report report;
  try {
    check.run(ops::History(history_.operations, settings_of(*run_.scenario().workload)), report);
  } catch (const std::exception& e) {
    report.undecided(fmt::format("the check threw an exception: {}", e.what()));
  }
  CheckResult result{std::string(check.name), "history", Verdict::kPass, "", {}};
  if (!report.findings.empty()) {
    const auto& first = *std::ranges::min_element(report.findings, {}, [this](const auto& found) {
      return history_.operations.at(found.operation).returned_at;
    });
    const Operation& op = history_.operations.at(first.operation);
    const bool ended = op.returned_at != Time::never();
    result.verdict = Verdict::kFail;
    result.violations.push_back({result.name,
                                 ended ? op.returned_at : op.invoked_at,
                                 ended ? op.returned_in : run_.world().events(),
                                 {op.client},
                                 run_.world().names().rewritten(first.message),
                                 first.signature,
                                 {{op.id}, {}}});
  } else if (!report.why_undecided.empty()) {
    result.verdict = Verdict::kUnknown;
    result.note = std::move(report.why_undecided);
  } else if (!report.has_examined) {
    result.note = "the history has nothing for it to examine";
  }
  return result;
}

/// Uses the same checker that `seedbed check` applies to external histories.
CheckResult WorkloadChecks::by_history_check(const WorkloadCheck& check, std::string level,
                                             std::string& remark) const {
  const WorkloadConfig& config = *run_.scenario().workload;
  const HistoryCheck* judge = find_history_check(config.kind->judged_as(config));
  SEEDBED_ASSERT(judge != nullptr, "unknown history check {}", config.kind->judged_as(config));
  CheckOptions options;
  options.level = std::move(level);
  if (options.level.empty() && !judge->levels.empty()) options.level = judge->levels[0];
  if (config.kind->initial != nullptr) options.init = config.kind->initial(config);
  return judge_by(*judge, check.name, options, run_, history_, &remark);
}

CheckResult WorkloadChecks::by_kv_order(std::string_view name, std::string_view level) const {
  const auto client = run_.world().names();
  const auto result_of = [&](const auto& found) {
    CheckResult check{std::string(name), "history", found.verdict, "", {}};
    if (found.verdict == Verdict::kUnknown) check.note = found.message;
    if (found.verdict == Verdict::kFail) {
      check.violations.push_back({check.name, found.at, run_.world().events(), found.nodes,
                                  found.message, found.shape,
                                  kv_subjects(found.core, found.at, history_.operations)});
    }
    return check;
  };
  const detail::LinkedChecks& linked = detail::linked_checks();
  SEEDBED_ASSERT(linked.kv_order != nullptr, "this program lacks the checks of registers");
  if (level == "linearizable") {
    return result_of(linked.kv_linearizable(history_.operations, {}, client));
  }
  return result_of(linked.kv_order(history_.operations, level, {}, client));
}

std::string WorkloadChecks::lack_of(std::string_view functions) const {
  const std::vector<std::string_view> names = split_list(functions);
  const bool any = std::ranges::any_of(history_.operations, [&](const Operation& op) {
    return op.completion == Completion::kOk &&
           (names.empty() || std::ranges::count(names, op.function) > 0);
  });
  if (any) return "";
  if (names.empty()) return "no operation succeeded";
  return fmt::format("no {} succeeded", fmt::join(names, " or "));
}

Time detail::final_reads_begin(const Run& run) {
  const std::vector<Time>& rounds = run.extension().rereads;
  return rounds.size() < 2 ? run.scenario().final_reads_at() : rounds[rounds.size() - 2];
}

}  // namespace seedbed
