#include "sim/programs/servers/search/failure_details.h"

#include <algorithm>
#include <ranges>

#include "sim/base/list_text.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"

// Users store the fingerprints that these names determine, so the names must not change.
namespace seedbed::servers {

namespace {

/// Neighbouring calls on one file, and the stacks of one call, mostly expose the same bug.
std::string place_of_trigger(std::string_view condition) {
  condition.remove_prefix(condition.find('"') + 1);
  condition = condition.substr(0, std::min(condition.find_first_of("$\""), condition.find(" @ ")));
  if (condition.starts_with('^')) condition.remove_prefix(1);
  const std::size_t path = condition.starts_with("log ") ? condition.npos : condition.find('/');
  return "at " + std::string(condition.substr(path == condition.npos ? 0 : path));
}

void add_fault_names(const Run& run, const FaultRecord& fault, std::set<std::string>& names) {
  const bool hits_clients = fault.on.front().value > run.world().servers();
  if (fault.info == &kRunAction) names.insert("action " + fault.detail);
  else names.insert(std::string(fault.name) + (hits_clients ? " of clients" : ""));
  // Each of these does all that the next one does.
  if (fault.info == &faults::kTornWrite) names.emplace(faults::kCrash.name);
  if (!hits_clients && names.contains(std::string(faults::kCrash.name)))
    names.emplace(faults::kTerminate.name);
  const ChaosPlan& plan = run.scenario().chaos;
  if (fault.entry < plan.size() && plan[fault.entry].after.starts_with("reaches"))
    names.insert(place_of_trigger(plan[fault.entry].after));
}

}  // namespace

void add_failure_details(const Run& run, const Result& result, RunDetails& details) {
  const verdict::Disturbances record = detail::disturbances_of(run);
  for (const auto& [effect, fault] : std::views::zip(record.faults, run.chaos().records())) {
    // The shortest pause only ends a period of load.
    const bool ends_load =
        fault.info == &faults::kPause && effect.reach < verdict::Disturbance::Reach::kService;
    if (effect.has_struck && !fault.on.empty() && !fault.info->is_implicit && !ends_load)
      add_fault_names(run, fault, details.faults);
  }
  // An action names the context of a bug as well as a point does, and has many of those.
  if (std::ranges::any_of(details.faults, [](const auto& f) { return f.starts_with("action "); }))
    std::erase_if(details.faults, [](const std::string& name) { return name.starts_with("at "); });
  const auto running = std::ranges::find(result.checks, verdict::kRunning, &CheckResult::name);
  if (running == result.checks.end() || running->verdict != Verdict::kFail) return;
  std::erase_if(details.later_failures, [](const LaterFailure& later) {
    return list_contains("progress, recovery, member_changes", later.check);
  });
}

}  // namespace seedbed::servers
