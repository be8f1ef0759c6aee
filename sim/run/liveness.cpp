#include "sim/run/liveness.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/operation_kinds.h"
#include "sim/run/recovery.h"
#include "sim/run/server_traffic.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

std::string entries_without_effect(const Run& run) {
  const ChaosPlan& plan = run.scenario().chaos;
  std::string text;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (plan[i].is_generated) continue;
    if (!run.chaos().took_effect(i)) text += (text.empty() ? "" : "; ") + plan[i].text;
  }
  return text;
}

std::string never_lied(const Run& run, const Traitor& traitor) {
  return fmt::format(
      "the Byzantine node {} never lied, because it sent no field '{}' that it could change",
      run.world().names()(traitor.node), traitor.how.field);
}

std::string why_faults_were_idle(const Run& run) {
  if (const std::string idle = entries_without_effect(run); !idle.empty()) {
    return "these faults affected no node: " + idle;
  }
  for (const Traitor& traitor : run.world().traitors()) {
    if (traitor.how.way != Betrayal::Way::kLies || traitor.has_lied) continue;
    return never_lied(run, traitor);
  }
  return "";
}

/// The operations that failed although no fault and no lost message can explain it.
std::vector<const Operation*> undisturbed_failures(const Run& run,
                                                   const std::vector<Operation>& operations) {
  if (is_lossy(run.scenario().world.network)) return {};
  Time first_fault = Time::never();
  for (const FaultRecord& fault : run.chaos().records()) {
    if (!fault.on.empty()) first_fault = std::min(first_fault, fault.at);
  }
  const Time last_fault = has_lost_a_node(run) ? run.world().now() : end_of_faults(run);
  const Time calm = last_fault + run.scenario().workload->timeout;
  std::vector<const Operation*> failed;
  for (const Operation& op : operations) {
    if (op.completion == Completion::kOk || op.returned_at == Time::never()) continue;
    if (op.returned_at < first_fault || op.invoked_at > calm) failed.push_back(&op);
  }
  return failed;
}

}  // namespace

std::string describe_unused_field(const Run& run, std::size_t entry) {
  const ChaosEntry& written = run.scenario().chaos[entry];
  if (written.is_generated) return "";
  const auto& traitors = run.world().traitors();
  for (const Traitor& traitor : traitors) {
    const std::string& field = traitor.how.field;
    if (field.empty() || std::ranges::count(written.one_of, field, &Fault::field) == 0) continue;
    const auto has_used_it = [&](const Traitor& t) { return t.has_lied && t.how.field == field; };
    if (std::ranges::none_of(traitors, has_used_it)) return never_lied(run, traitor);
  }
  return "";
}

CheckOutcome check_progress(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  CheckResult check{"progress", "run", Verdict::kPass, "", {}};
  const auto fail = [&](Time at, std::string shape, std::string message) {
    check.verdict = Verdict::kFail;
    check.violations.push_back(
        {"progress", at, run.world().events(), {}, std::move(message), std::move(shape)});
  };
  const History& history = run.world().history();
  const auto failing = kind_without_success(run, operations);
  if (const auto malformed = kind_only_malformed(history, operations); !malformed.empty()) {
    fail(run.world().now(), fmt::format("malformed responses to {}", malformed),
         fmt::format("no `{}` request got a valid response: {}", malformed,
                     history.malformed().at(malformed).first));
  } else if (scenario.workload && history.count(Completion::kOk) == 0) {
    fail(run.world().now(), "nothing was acknowledged",
         fmt::format("no operation was acknowledged ({} attempted)", history.invocations()));
  } else if (failing && failing->is_broken) {
    fail(run.world().now(), fmt::format("no {} succeeded", failing->function),
         fmt::format("no `{}` request succeeded ({} attempted)", failing->function,
                     failing->attempts));
  } else if (scenario.workload && scenario.steady) {
    const auto [within, from] = *scenario.steady;
    const auto gap = longest_gap(run, operations, Time{} + from);
    if (gap && gap->length > within) {
      fail(gap->from + within, "the service fell silent",
           fmt::format("no operation was acknowledged for {}, starting at {}; the limit is {}",
                       to_text(gap->length), to_text(gap->from), to_text(within)));
    }
  }
  if (scenario.workload && scenario.workload->kind->always_succeeds) {
    if (const auto failed = undisturbed_failures(run, operations); !failed.empty()) {
      fail(failed[0]->returned_at, "an operation failed without a fault",
           fmt::format("{} of {} operations did not succeed, although no fault was active",
                       failed.size(), operations.size()));
      check.violations.back().nodes = {failed[0]->client};
      check.violations.back().subjects.operations = {failed[0]->id};
    }
  }
  // Only faults can excuse a kind of operation that never succeeds, and `recovery` sees to those.
  if (check.verdict == Verdict::kPass && scenario.workload && !had_fault(run)) {
    if (auto kind = find_kind_without_success(run, operations)) {
      fail(kind->at, std::move(kind->shape), std::move(kind->message));
    }
  }
  if (auto down = find_down_server(run, check.name)) {
    check.verdict = Verdict::kFail;
    check.violations.push_back(std::move(*down));
  }
  if (check.verdict == Verdict::kFail) return check;
  // These are no counterexamples, but the run has tested less than its scenario says.
  check.note = why_faults_were_idle(run);
  if (check.note.empty()) check.note = describe_silent_server(run);
  if (!check.note.empty()) {
    check.verdict = Verdict::kUnknown;
    return check;
  }
  if (failing) {
    return NotChecked{
        "progress", "run",
        fmt::format("no `{}` request succeeded ({} attempted), but that may be due to chance",
                    failing->function, failing->attempts)};
  }
  if (scenario.workload) return check;
  if (!scenario.has_faults())
    return NotChecked{"progress", "run", "the scenario has no workload and no faults"};
  check.note = "there is no workload; every fault took effect";
  return check;
}

}  // namespace seedbed
