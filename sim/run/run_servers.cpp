// The part of a run that follows real servers: it reports what the user's tests have found, holds
// faults back while the application is set up, and waits for the last test command.
#include <algorithm>
#include <utility>

#include "sim/protocol/server_journal.h"
#include "sim/run/figures.h"
#include "sim/run/recovery.h"
#include "sim/run/run.h"
#include "sim/workload/commands.h"

namespace seedbed {

namespace {

/// A server that a fault has taken down does not count, because it may never return.
bool are_servers_available(const World& world, Duration margin) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (world.is_up(n) && !detail::is_available(world, n, margin)) return false;
  }
  return true;
}

bool has_setup_ended(const Run& run, const ServerJournal& journal) {
  constexpr Duration kMargin = 100_ms;  // A server in a restart loop exits sooner than this.
  const Scenario& scenario = run.scenario();
  const Time now = run.world().now();
  if (now < clients_start(scenario)) return false;
  return !scenario.application || journal.setup_completed_at || now >= scenario.clients_stop() ||
         are_servers_available(run.world(), kMargin);
}

/// A machine whose crash has just ended boots in a later event, so some time must pass in any case.
bool has_recovery_ended(const Run& run, const ServerJournal& journal) {
  const Time healed = Time{} + run.scenario().duration;
  const Time now = run.world().now();
  if (now < healed + detail::kTimeToStart) return false;
  return are_servers_available(run.world(), detail::kTimeToStart) ||
         now >= std::max(healed, journal.stops_ended_at) + recovery_time(run).value_or(Duration{});
}

/// Whether the final reads are over, and every server is there. A client's clock may make its reads
/// late, and it may pause between two of them.
bool is_verdict_known(const Run& run) {
  constexpr Duration kSilence = 500_ms;
  const Scenario& scenario = run.scenario();
  const Time now = run.world().now();
  if (now < scenario.final_reads_at() + std::max(kSilence, scenario.settle / 8)) return false;
  if (!scenario.workload || !scenario.workload->listed.empty() || !scenario.properties.empty() ||
      detail::runs_commands(scenario.workload)) {
    return false;
  }
  const History& history = run.world().history();
  const std::size_t ended = history.completions();
  return ended > 0 && ended == history.invocations() &&
         history.completed(ended - 1).returned_at + kSilence <= now &&
         are_servers_available(run.world(), detail::kTimeToStart);
}

}  // namespace

void Run::attend_to_servers() {
  ServerJournal& journal = world_.history().shared<ServerJournal>();
  detail::TestRecord& tests = journal.tests;
  for (detail::TestFailure& failure : std::exchange(tests.failures, {})) {
    found({failure.check, std::move(failure.message), std::move(failure.shape), {failure.node}});
  }
  if (!journal.available_at && has_setup_ended(*this, journal)) {
    journal.available_at = world_.now();
    for (NodeId n{1}; scenario_->application && n.value <= world_.servers(); ++n.value) {
      const bool is_late = world_.now() > clients_start(*scenario_);
      if (is_late && world_.is_up(n)) world_.tell(n, detail::LateEndOfWarmup{});
    }
  }
  journal.has_recovered = journal.has_recovered || has_recovery_ended(*this, journal);
  if (journal.ends_early && cut_off_at_ == Time::never() && is_verdict_known(*this)) {
    end_at(world_.now());
  }

  const bool awaits_first = detail::runs_commands(scenario_->workload) && !tests.is_prepared &&
                            scenario_->workload->suite->has(detail::TestCommand::Kind::kFirst);
  if (world_.now() < tests.quiet_until) {
    chaos_.end_all(world_);
    chaos_.hold_back({}, tests.quiet_until);
  } else {
    const bool is_setting_up = !journal.available_at || awaits_first;
    chaos_.hold_back(clients_start(*scenario_), is_setting_up ? Time::never() : Time{});
  }
}

bool Run::waits_for_servers() {
  constexpr Duration kStep = 500_ms;
  if (!has_real_servers_ || world_.now() >= cut_off_at_) return false;
  const ServerJournal& journal = world_.history().shared<ServerJournal>();
  const bool waits = detail::runs_commands(scenario_->workload)
                         ? !journal.tests.is_done
                         : scenario_->application && !journal.has_recovered;
  if (!waits) return false;
  extension_.settle += kStep;
  world_.schedule_action(world_.now() + kStep, kEnd);
  return true;
}

}  // namespace seedbed
