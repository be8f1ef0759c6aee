#include "sim/servers/checks/unstruck.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/chaos/touched.h"
#include "sim/scenario/forms/aliases.h"
#include "sim/servers/node/parameters.h"
#include "sim/servers/node/server_journal.h"
#include "sim/verdict/rules.h"

namespace seedbed::detail {

bool has_struck(const Run& run, std::size_t entry) {
  if (!run.chaos().took_effect(entry)) return false;
  const std::vector<FaultRecord>& records = run.chaos().records();
  const ServerJournal journal = server_journal(run.world());
  auto missed = std::ranges::count_if(journal.shared_traffic->faults, [&](const auto& fault) {
    return fault.strikes == 0 && records.at(fault.record).entry == entry;
  });
  for (const auto& [record, strikes] : journal.races.strikes)
    missed += strikes == 0 && records.at(record).entry == entry;
  return missed < std::ranges::count(records, entry, &FaultRecord::entry);
}

bool has_any_fault_struck(const Run& run) {
  for (std::size_t i = 0; i < run.scenario().chaos.size(); ++i) {
    if (has_struck(run, i)) return true;
  }
  return false;
}

std::string why_entry_missed(const Run& run, std::size_t entry) {
  // A fault on a disk, for example, has no effect unless the server uses its disk in that time.
  const auto has_had_effect = [entry](const FaultRecord& fault) {
    return fault.entry == entry && !had_no_effect(fault);
  };
  if (has_struck(run, entry) && std::ranges::any_of(run.chaos().records(), has_had_effect))
    return "";
  const ChaosEntry& written = run.as_written()->chaos.at(entry);
  if (written.episode > std::max(server_journal(run.world()).episodes.number, 1U))
    return "the run could not go on after its first audit";
  if (!run.chaos().has_fired(entry) && !written.after.empty())
    return fmt::format("its trigger did not occur within {}", to_text(written.wait));
  return fmt::format("{} had no effect", standard_fault_name(name_of(written.one_of.front())));
}

void enforce_strikes(const Run& run, std::vector<CheckOutcome>& outcomes) {
  const auto objects = [](const CheckOutcome& outcome) {
    const auto* const check = std::get_if<CheckResult>(&outcome);
    return check != nullptr && check->verdict != Verdict::kPass;
  };
  if (!bind_parameters<servers::Parameters>(run.scenario().parameters).requires_strikes ||
      std::ranges::any_of(outcomes, objects))
    return;
  const ChaosPlan& plan = run.as_written()->chaos;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const std::string why = plan[i].episode != 0 ? why_entry_missed(run, i) : "";
    if (why.empty()) continue;
    std::erase_if(outcomes, [](const CheckOutcome& outcome) {
      return std::visit([](const auto& check) { return check.name == verdict::kProgress; },
                        outcome);
    });
    const std::string note = fmt::format("episode {} did not strike: {}", plan[i].episode, why);
    outcomes.emplace_back(
        CheckResult{std::string(verdict::kProgress), "run", Verdict::kUnknown, note, {}});
    return;
  }
}

std::vector<std::string> notes_on_unstruck(const Run& run) {
  const ServerJournal journal = server_journal(run.world());
  std::vector<std::string> notes;
  if (const EpisodeState& state = journal.episodes; state.passed > 0) {
    notes.push_back(
        fmt::format("the audits up to episode {} passed, and the run ended in episode {}",
                    state.passed, state.number));
  }
  if (journal.phases.phase <= Phase::kFaults) return notes;  // The run has stopped at a violation.
  const char* const never_began =
      journal.audits_episodes
          ? "episodes that never began, because the run could not go on after an audit"
          : "episodes that never began, because the earlier ones took too long";
  const ChaosPlan& plan = run.scenario().chaos;
  std::map<std::string_view, std::vector<std::string>> groups;
  std::set<std::uint32_t> named;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const ChaosEntry& entry = plan[i];
    if (has_struck(run, i) || (run.scenario().progress && !entry.is_generated)) continue;
    const std::string fault(standard_fault_name(name_of(entry.one_of.front())));
    if (entry.episode == 0) {
      groups["faults that never struck"].push_back(entry.is_generated ? fault : entry.spelled);
    } else if (named.insert(entry.episode).second) {
      groups[entry.episode > journal.episodes.number ? never_began
                                                     : "episodes with a fault that never struck"]
          .push_back(fmt::format("{} ({})", entry.episode, fault));
    }
  }
  for (const auto& [title, names] : groups)
    notes.push_back(fmt::format("{}: {}", title, fmt::join(names, ", ")));
  if (plan.empty() && !run.scenario().progress) notes.emplace_back("this run has no fault");
  return notes;
}

}  // namespace seedbed::detail
