#include "sim/servers/checks/unstruck.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/scenario/forms/aliases.h"
#include "sim/servers/node/server_journal.h"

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
