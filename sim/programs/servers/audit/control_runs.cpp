#include "sim/programs/servers/audit/control_runs.h"

#include <algorithm>
#include <exception>
#include <memory>
#include <utility>

#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"

namespace seedbed::servers {

namespace {

ServerJournal& journal_in(World& world) { return world.history().shared<ServerJournal>(); }

bool starts(const std::shared_ptr<const Scenario>& scenario) {
  Run control(scenario);
  journal_in(control.world()).phases.is_control = true;
  try {
    while (control.step()) {
      if (journal_in(control.world()).available_at) return true;
    }
  } catch (const CannotRun&) {
    return false;
  }
  return false;
}

}  // namespace

bool starts_with_other_seeds(const Scenario& scenario) {
  constexpr std::uint64_t kLastSeed = 5;
  for (std::uint64_t seed = 1; seed <= kLastSeed; ++seed) {
    if (seed == scenario.world.seed) continue;
    const auto other = std::make_shared<Scenario>(scenario);
    other->world.seed = seed;
    other->chaos.clear();
    other->triggers.clear();
    for (std::size_t i = 0; i < other->parameters.size(); ++i) {
      const Parameter& parameter = scenario.protocol->parameters[i];
      if (parameter.name == "slow_start") other->parameters[i] = parameter.initial;
    }
    if (starts(other)) return true;
  }
  return false;
}

std::optional<Time> later_setup(const Run& run) {
  World ahead = run.world();
  const std::optional<Time>& completed_at = journal_in(ahead).setup_completed_at;
  try {
    while (!completed_at && ahead.now() < run.scenario().clients_stop() && ahead.step()) continue;
  } catch (const std::exception&) {
    return std::nullopt;  // The failure that has been found comes first.
  }
  return completed_at;
}

bool passes_on_its_own(const Run& run, const std::string& command) {
  Run control(run.as_written());
  ServerJournal& journal = journal_in(control.world());
  journal.phases.is_control = true;
  const std::uint32_t episode = server_journal(run.world()).episodes.number;
  journal.episodes.last = episode;
  while (journal.episodes.number != episode && control.step()) continue;
  journal.is_audit_repeatable = false;
  journal.tests.only_final_command = command;
  while (journal.phases.phase != Phase::kDone && control.step()) continue;
  // A run that does not replay exactly shows nothing about the other.
  return journal.phases.digest_at_audit == server_journal(run.world()).phases.digest_at_audit &&
         journal.tests.has_passed_final_check &&
         control.violations().size() <= run.violations().size();
}

bool passes_without_later_episodes(const Run& run) {
  Run control(run.as_written());
  journal_in(control.world()).episodes.last = server_journal(run.world()).episodes.number;
  control.to_end();
  return verdict_of_audit(judge(control).checks) == Verdict::kPass;
}

std::optional<Duration> length_without_faults(const Run& run, bool adds) {
  const ClusterRecord record = server_journal(run.world()).cluster;
  const auto plain = std::make_shared<Scenario>(*run.as_written());
  plain->chaos.clear();
  plain->triggers.clear();
  plain->duration += kLongestMeasurement * std::ssize(record.changes);
  Run control(plain);
  PhaseState& phases = journal_in(control.world()).phases;
  phases.is_control = true;
  while (phases.phase < Phase::kFaults && control.step()) continue;
  for (const MemberChange& change : record.changes) {
    const std::optional<Duration> length = measure_change(control, change.member, change.adds);
    if (!length || change.adds == adds) return length;
  }
  return std::nullopt;
}

std::optional<Duration> measure_change(Run& run, NodeId member, bool adds) {
  // Some clusters refuse a change until their members have been connected for five seconds.
  constexpr Duration kRest = 6_s, kStep = 50_ms;
  const Time limit = run.world().now() + kLongestMeasurement;
  if (!run.to(run.world().now() + kRest)) return std::nullopt;
  ServerJournal& journal = journal_in(run.world());
  const bool was_control = std::exchange(journal.phases.is_control, true);
  Fault fault = {.info = adds ? &kAddMember : &kRemoveMember};
  fault.who = Selector::of({member});
  const std::optional<std::size_t> record = run.begin_fault(fault);
  const std::vector<MemberChange>& changes = journal.cluster.changes;
  for (Time t = run.world().now(); record && !changes.back().is_over() && t < limit && run.to(t);)
    t = t + kStep;
  journal.phases.is_control = was_control;
  if (!record) return std::nullopt;
  run.end_fault(*record);
  const MemberChange& change = changes.back();
  return change.has_succeeded ? std::optional(change.ended_at - change.began_at) : std::nullopt;
}

}  // namespace seedbed::servers
