#include "sim/run/evaluation/idle_faults.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/figures/figures.h"
#include "sim/run/runtime.h"

namespace seedbed {

namespace {

std::string entries_without_effect(const Run& run) {
  const ChaosPlan& plan = run.scenario().chaos;
  std::string text;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (plan[i].is_generated || (plan[i].episode != 0 && !run.chaos().has_fired(i))) continue;
    if (!run.chaos().took_effect(i)) text += (text.empty() ? "" : "; ") + plan[i].text;
  }
  return text;
}

std::string never_lied(const Run& run, const Traitor& traitor) {
  return fmt::format(
      "the Byzantine node {} never lied, because it sent no field '{}' that it could change",
      run.world().names()(traitor.node), traitor.how.field);
}

/// A crash before the first request, or a fault that is over by then, tests no operation.
std::string entries_in_the_warmup(const Run& run) {
  const Scenario& scenario = run.scenario();
  if (!scenario.workload) return "";
  const Time start = clients_start(scenario);
  for (std::size_t i = 0; i < scenario.chaos.size() && start > Time{}; ++i) {
    const auto counts = [&](const FaultRecord& fault) {
      const bool restarts = fault.info == &faults::kCrash || fault.info == &faults::kTerminate;
      const Time last = restarts ? fault.at : fault.until.value_or(Time::never());
      return fault.entry == i && last >= start;
    };
    const ChaosEntry& entry = scenario.chaos[i];
    if (entry.is_generated || !run.chaos().has_fired(i)) continue;
    if (std::ranges::any_of(run.chaos().records(), counts)) continue;
    return fmt::format("the fault {} came during the warm-up, before the clients began at {}",
                       entry.text, to_text(start));
  }
  return "";
}

/// An upgrade that never reached some servers has not been tested.
std::string unfinished_roll(const Run& run, std::size_t entry) {
  const std::vector<FaultRecord>& records = run.chaos().records();
  const auto roll = std::ranges::find(records, entry, &FaultRecord::entry);
  if (roll == records.end() || roll->info != &faults::kRollingRestartOfModel) return "";
  const auto index = static_cast<std::size_t>(roll - records.begin());
  const auto done =
      std::ranges::count(run.world().upgrades(), index, &detail::ServerUpgrade::record);
  if (done == std::ssize(roll->on)) return "";
  return fmt::format("the rolling restart at {} reached only {} of {} servers within `duration`",
                     to_text(roll->at), done, roll->on.size());
}

}  // namespace

std::string why_faults_were_idle(const Run& run) {
  if (const std::string idle = entries_without_effect(run); !idle.empty()) {
    return "fault not injected, because nothing matched: " + idle +
           " (if it need not have an effect, add `optional: true`)";
  }
  for (const Traitor& traitor : run.world().traitors()) {
    if (traitor.how.way != Betrayal::Way::kLies || traitor.has_lied) continue;
    return never_lied(run, traitor);
  }
  return entries_in_the_warmup(run);
}

std::string describe_unused_field(const Run& run, std::size_t entry) {
  const ChaosEntry& written = run.scenario().chaos[entry];
  if (written.is_generated) return "";
  const auto& traitors = run.world().traitors();
  for (const Traitor& traitor : traitors) {
    const std::string& field = traitor.how.field;
    const auto names_it = [&](const Fault& fault) {
      return fault.own.get<detail::ByzantineOptions>().field == field;
    };
    if (field.empty() || std::ranges::none_of(written.one_of, names_it)) continue;
    const auto has_used_it = [&](const Traitor& t) { return t.has_lied && t.how.field == field; };
    if (std::ranges::none_of(traitors, has_used_it)) return never_lied(run, traitor);
  }
  return "";
}

std::string detail::why_entry_is_incomplete(const Run& run, std::size_t entry) {
  std::string why = runtime_of(run.scenario()).why_entry_is_incomplete(run, entry);
  if (why.empty() && !run.scenario().chaos[entry].is_generated) why = unfinished_roll(run, entry);
  return why.empty() ? describe_unused_field(run, entry) : why;
}

std::string detail::first_incomplete_entry(const Run& run) {
  std::string why;
  for (std::size_t i = 0; i < run.scenario().chaos.size() && why.empty(); ++i)
    why = why_entry_is_incomplete(run, i);
  return why;
}

}  // namespace seedbed
