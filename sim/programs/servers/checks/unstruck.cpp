#include "sim/programs/servers/checks/unstruck.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/chaos/rolling_restart.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/hold_list.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"

namespace seedbed::servers {

static bool has_struck(const verdict::Disturbances& record, std::size_t entry) {
  return record.any([&](const auto& fault) { return fault.entry == entry && fault.has_struck; });
}

static bool is_planned_action(const Scenario& scenario, const std::string& name) {
  return std::ranges::any_of(scenario.chaos, [&](const ChaosEntry& entry) {
    return !entry.is_generated && std::ranges::any_of(entry.one_of, [&](const Fault& fault) {
      return fault.info == &kRunAction && fault.own.get<ActionOptions>().name == name;
    });
  });
}

std::vector<verdict::DeclaredDuty> action_duties(const Scenario& scenario,
                                                 const TestRecord& tests) {
  std::vector<verdict::DeclaredDuty> duties;
  for (const auto& [name, record] : tests.actions) {
    verdict::DeclaredDuty& duty = duties.emplace_back();
    duty.what = "completed the action " + name;
    if (record.has_succeeded) continue;
    duty.why_unmet =
        fmt::format("the action {} never {}", name,
                    record.last_end.empty() ? "ended" : "succeeded; it last " + record.last_end);
    if (scenario.progress && is_planned_action(scenario, name)) duty.check = verdict::kActions;
  }
  return duties;
}

/// A rolling restart ends with `duration`, even if it has not reached all of its servers.
std::vector<verdict::DeclaredDuty> upgrade_duties(const Run& run, const ServerJournal& journal) {
  const ChaosPlan& plan = run.scenario().chaos;
  std::vector<verdict::DeclaredDuty> duties;
  for (const FaultRecord& record : run.chaos().records()) {
    const auto& roll = record.exact->own.get<detail::RollOptions>();
    const bool is_upgrade = record.info == &kUpgrade ||
                            (record.info == &faults::kRollingRestart && roll.upgrades_program());
    if (!is_upgrade || record.entry >= plan.size() || plan[record.entry].is_generated) continue;
    const auto is_this = [&](const Upgrade& u) {
      return u.command.number == roll.command.number && u.env.number == roll.env.number &&
             u.is_next_version == (record.info == &kUpgrade);
    };
    std::vector<std::string> missed;
    for (const NodeId n : record.on) {
      const ServerRecord& server = journal.of(n);
      if (server.has_completed || std::ranges::any_of(server.upgrades, is_this)) continue;
      missed.push_back(run.world().names()(n));
    }
    verdict::DeclaredDuty& duty = duties.emplace_back();
    duty.what = "completed the upgrade " + plan[record.entry].text;
    if (missed.empty()) continue;
    duty.why_unmet = fmt::format("the upgrade at {} did not reach {} within `duration`",
                                 to_text(record.at), fmt::join(missed, ", "));
    duty.check = verdict::kUpgrades;
  }
  return duties;
}

/// Returns the first hold that this fault lists and has not made, or "".
static std::string missing_hold(const Run& run, std::size_t fault) {
  tracer::SwitchOptions listed;
  read_hold_list(run.chaos().records().at(fault).exact->own.get<SwitchOptions>().switches, listed);
  const ServerJournal journal = server_journal(run.world());
  for (const std::string& name : listed.names.value_or(std::vector<std::string>{})) {
    const auto is_it = [&](const races::Switch& made) {
      return made.fault == fault && (made.name == name || made.name.starts_with(name + " #"));
    };
    if (std::ranges::none_of(journal.races.switches, is_it)) return name;
  }
  return "";
}

std::map<std::string, std::string> request_fault_duties(const Run& run) {
  std::map<std::string, std::string> duties;
  const verdict::Disturbances record = detail::disturbances_of(run);
  for (std::size_t i = 0; i < record.faults.size(); ++i) {
    const verdict::Disturbance& fault = record.faults[i];
    if (fault.subject.empty() || !fault.is_written ||
        run.scenario().chaos[fault.entry].id.starts_with("swarm-"))
      continue;
    const bool is_race = fault.kind == &kInterleave || fault.kind == &kSwitchThreads;
    const char* const miss =
        fault.kind == &kHoldThreads
            ? "{} ({}) made no hold; the code may have changed, so remove `holds`"
        : is_race ? "{} ({}) had no effect; `seedbed experiments` lists what can race"
                  : "{} met no request `{}`; --verbose lists the routes";
    const bool is_hold = fault.kind == &kHoldThreads || fault.kind == &kSwitchThreads;
    const char* const what = is_hold ? "applied {} ({})" : "applied {} to {}";
    const auto duty =
        duties.try_emplace(fmt::format(fmt::runtime(what), fault.name, fault.subject),
                           fmt::format(fmt::runtime(miss), fault.name, fault.subject));
    std::string& why_unmet = duty.first->second;
    if (!fault.has_struck || why_unmet.empty()) continue;
    const std::string hold = fault.kind == &kHoldThreads ? missing_hold(run, i) : "";
    why_unmet =
        hold.empty()
            ? ""
            : fmt::format("the hold `{}` never occurred; the code may have changed, so remove it",
                          hold);
  }
  return duties;
}

std::string why_entry_missed(const Run& run, std::size_t entry) {
  if (has_struck(detail::disturbances_of(run), entry)) return "";
  const ChaosEntry& written = run.as_written()->chaos.at(entry);
  if (written.episode > std::max(server_journal(run.world()).episodes.number, 1U))
    return "the run could not go on after its first audit";
  if (!run.chaos().has_fired(entry) && !written.after.empty())
    return fmt::format("its trigger did not occur within {}", to_text(written.wait));
  return fmt::format("{} had no effect", name_of(written.one_of.front()));
}

std::string why_episode_is_incomplete(const Run& run, std::size_t entry) {
  const Scenario& s = run.scenario();
  const ChaosEntry& step = s.chaos.at(entry);
  const bool is_skipped = s.progress && !step.is_generated && !run.chaos().has_fired(entry);
  if (step.episode == 0 ||
      !(is_skipped || bind_parameters<Parameters>(s.parameters).requires_strikes))
    return "";
  const std::string why = why_entry_missed(run, entry);
  return why.empty() ? "" : fmt::format("episode {} was not injected: {}", step.episode, why);
}

void note_unused_commands(const Scenario& scenario, std::vector<verdict::Note>& notes) {
  const auto has_own_command = [](const ServiceSpec& s) { return s.command || s.container; };
  if (!scenario.application ||
      !std::ranges::all_of(scenario.application->services, has_own_command))
    return;
  const auto note = [&](std::string_view key, std::string_view instead) {
    notes.push_back(note_of(
        verdict::kUnusedNote,
        fmt::format(
            "`with.{}` has no effect, because no service runs `with.command`; use `{}` in `groups`",
            key, instead)));
  };
  const auto with = bind_parameters<Parameters>(scenario.parameters);
  if (with.install) note("install", "install");
  if (with.ready) note("ready", "healthcheck");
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
  const verdict::Disturbances record = detail::disturbances_of(run);
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const ChaosEntry& entry = plan[i];
    if (has_struck(record, i) || (run.scenario().progress && !entry.is_generated)) continue;
    const std::string fault(name_of(entry.one_of.front()));
    if (entry.episode == 0) {
      groups["faults that were never injected"].push_back(entry.is_generated ? fault : entry.text);
    } else if (named.insert(entry.episode).second) {
      groups[entry.episode > journal.episodes.number
                 ? never_began
                 : "episodes with a fault that was never injected"]
          .push_back(fmt::format("{} ({})", entry.episode, fault));
    }
  }
  for (const auto& [title, names] : groups)
    notes.push_back(fmt::format("{}: {}", title, fmt::join(names, ", ")));
  if (plan.empty() && !run.scenario().progress) notes.emplace_back("this run has no fault");
  return notes;
}

}  // namespace seedbed::servers
