#include "sim/programs/servers/audit/phases.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/audit/auditor.h"
#include "sim/programs/os/costs.h"
#include "sim/programs/servers/audit/boot.h"
#include "sim/programs/servers/audit/control_runs.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/audit/episodes.h"
#include "sim/programs/servers/audit/quorum_walk.h"
#include "sim/programs/servers/audit/replica_audit.h"
#include "sim/programs/servers/audit/stuck_changes.h"
#include "sim/programs/servers/audit/survival_audit.h"
#include "sim/programs/servers/checks/activity.h"
#include "sim/programs/servers/checks/application_case.h"
#include "sim/programs/servers/checks/own_tests.h"
#include "sim/programs/servers/checks/single_test.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/figures/figures.h"
#include "sim/workload/client_timers.h"

namespace seedbed::servers {

namespace {

/// Whether the final reads are over, and every server is there. A client's clock may make its reads
/// late, and it may pause between two of them.
bool is_verdict_known(const Run& run) {
  constexpr Duration kSilence = 500_ms;
  const Scenario& scenario = run.scenario();
  const Time now = run.world().now();
  if (now < scenario.final_reads_at() + std::max(kSilence, scenario.settle / 8)) return false;
  if (!scenario.workload || !scenario.workload->listed.empty() || !scenario.properties.empty()) {
    return false;
  }
  const History& history = run.world().history();
  const std::size_t ended = history.completions();
  return ended > 0 && ended == history.invocations() &&
         history.completed(ended - 1).returned_at + kSilence <= now &&
         are_servers_available(run.world(), kTimeToStart);
}

/// An episode may take any time, and leave more to read back than `settle` allows for. The limit
/// is for a queue that never becomes empty.
bool are_final_reads_advancing(const Run& run) {
  const History& history = run.world().history();
  if (history.completions() == 0 || run.extension().settle >= 120_s) return false;
  const auto& last = history.completed(history.completions() - 1);
  return last.completion == Completion::kOk && last.returned_at + 1_s > run.world().now();
}

class ServerPhases {
 public:
  explicit ServerPhases(Run& run)
      : run_(run),
        scenario_(run.scenario()),
        world_(run.world()),
        journal_(world_.history().shared<ServerJournal>()),
        state_(journal_.phases),
        has_commands_(runs_commands(scenario_.workload)) {}

  void advance() {
    if (os::Costs* const costs = os::Costs::of_this_thread())
      costs->charge(activity_of(journal_, world_.now()));
    for (TestFailure& failure : std::exchange(journal_.tests.failures, {})) {
      if (is_excused(failure)) continue;
      run_.report(
          {failure.check, std::move(failure.message), std::move(failure.shape), {failure.node}});
    }
    if (scenario_.application) judge_boot(run_, journal_);
    if (run_.over()) return;
    while (is_over()) begin(static_cast<Phase>(static_cast<int>(state_.phase) + 1));
    check_health_again();
    note_return();
    extend_drivers();
    tell_commands();
    hold_faults();
    wake_while_waiting();
    if (state_.phase == Phase::kFaults) advance_episodes(run_, journal_);
    if (scenario_.application && state_.phase == Phase::kBoot) hasten_boot(run_, journal_);
  }

 private:
  void begin(Phase phase) {
    if (state_.phase == Phase::kSetUp) state_.faults_began_at = world_.now();
    state_.phase = phase;
    if (phase == Phase::kSetUp) end_boot();
    if (phase == Phase::kRecover && has_commands_) {
      run_.chaos().heal(world_);
      world_.calm_down();
      journal_.tests.failures = std::exchange(journal_.tests.excused_hangs, {});
    }
    if (phase == Phase::kAudit) state_.digest_at_audit = world_.digest();
    if (phase == Phase::kDone && !has_commands_ && !is_in_episode_audit(journal_))
      run_.end_at(world_.now());
  }

  Time faults_end() const { return Time{} + scenario_.duration; }
  bool have_commands_finished() const {
    return !has_commands_ || journal_.tests.finished == state_.phase;
  }

  bool is_over() {
    const Time now = world_.now();
    switch (state_.phase) {
      case Phase::kBoot:
        return now >= clients_start(scenario_) &&
               (!scenario_.application || now >= scenario_.clients_stop() ||
                has_booted(world_, journal_));
      case Phase::kSetUp: return have_commands_finished();
      case Phase::kFaults: return now >= faults_end();
      case Phase::kRecover: return have_servers_recovered();
      case Phase::kAudit:
        return has_commands_ ? have_commands_finished()
                             : journal_.ends_early && is_verdict_known(run_) &&
                                   journal_.cluster.audit.stage == ReplicaAudit::Stage::kOver;
      case Phase::kDone: break;
    }
    return false;
  }

  /// Under Antithesis, no test precedes the setup, and each final command has a timeline of its
  /// own.
  bool is_excused(const TestFailure& failure) {
    if (const std::optional<Time> since = failure.hangs_since) {
      const verdict::Failure hang = {*since, *since + scenario_.workload->suite->timeout, true,
                                     failure.node};
      if (!detail::disturbances_of(run_).explain(hang, recovery_time(run_).value_or(Duration{})))
        return false;
      if (state_.phase == Phase::kFaults) journal_.tests.excused_hangs.push_back(failure);
      return true;
    }
    if (state_.is_control) return false;
    if (state_.phase == Phase::kSetUp && failure.node.value > world_.servers())
      require_setup(failure);
    TestRecord& tests = journal_.tests;
    const std::string& command = failure.later_final_command;
    if (command.empty()) return false;
    if (!tests.disturbed.contains(command) && !passes_on_its_own(run_, command)) return false;
    tests.disturbed.insert(command);
    if (tests.assertions.contains(failure.check))
      tests.assertions[failure.check].has_failed = false;
    return true;
  }

  void require_setup(const TestFailure& failure) const {
    const std::optional<Time> at = journal_.setup_completed_at ? std::nullopt : later_setup(run_);
    if (!at) return;
    throw CannotRun(fmt::format(
        "{} failed at {}, but the services report `setup_complete` only at {}; to wait for that, "
        "set `with: {{ setup_timeout: 60s }}`",
        failure.check, to_text(world_.now()), to_text(*at)));
  }

  /// The drivers may still break a service, and a machine whose crash has just ended boots in a
  /// later event.
  void check_health_again() {
    if (state_.phase != Phase::kRecover || state_.health_checked_at) return;
    if (world_.now() < faults_end() + kTimeToStart || !have_commands_finished()) return;
    state_.health_checked_at = world_.now();
    for (NodeId n{1}; scenario_.application && n.value <= world_.servers(); ++n.value) {
      if (world_.is_up(n) && !world_.is_paused(n)) world_.tell(n, CheckHealthAgain{});
    }
  }

  /// The engine's audit does this for the rounds of `http`.
  void extend_drivers() {
    if (world_.now() < state_.drivers_stop) return;
    state_.drivers_stop = Time::never();
    const WorkloadConfig& workload = *scenario_.workload;
    const bool may_go_on = workload.kind == &kCommandsWorkload && workload.suite->must_recover &&
                           workload.listed.empty() && !workload.operations;
    if (!may_go_on || !ApplicationCase(run_).awaits_drivers()) return;
    world_.inject({world_.servers() + 1}, ServiceId{}, detail::Extend{1_s});
    run_.wake_at(state_.drivers_stop = world_.now() + 1_s);
  }

  void note_return() {
    if (state_.phase != Phase::kRecover || state_.back_at || !has_commands_) return;
    if (is_wait_over(faults_end())) state_.back_at = world_.now();
  }

  bool have_servers_recovered() const {
    return state_.health_checked_at && is_wait_over(*state_.health_checked_at);
  }

  bool is_wait_over(Time since) const {
    since = std::max(since, journal_.stops_ended_at);
    return are_servers_available(world_, kTimeToStart) ||
           world_.now() >= since + recovery_time(run_).value_or(Duration{}) + start_period();
  }

  /// A service may take this much longer than others to become healthy.
  Duration start_period() const {
    Duration longest;
    for (NodeId n{1}; n.value <= journal_.servers.size(); ++n.value) {
      if (!journal_.of(n).is_ready) longest = std::max(longest, journal_.of(n).start_period);
    }
    return longest;
  }

  void end_boot() { journal_.available_at = world_.now(); }

  /// The drivers go on through `calm`, so they end the phase `faults` by themselves.
  void tell_commands() {
    const NodeId machine{world_.servers() + 1};
    const Phase phase = state_.phase == Phase::kRecover ? Phase::kFaults : state_.phase;
    if (!has_commands_ || phase == state_.told || !world_.is_up(machine)) return;
    // The faults may begin again in this instant, and two messages could overtake each other.
    if (phase == Phase::kDone) return;
    state_.told = phase;
    if (phase == Phase::kFaults) state_.drivers_stop = faults_end() + scenario_.calm;
    world_.inject(machine, ServiceId{}, BeginPhase{phase, faults_end() + scenario_.calm});
  }

  void hold_faults() {
    if (world_.now() < journal_.tests.quiet_until) {
      run_.chaos().end_all(world_);
      return run_.chaos().hold_back({}, journal_.tests.quiet_until);
    }
    const bool awaits_first =
        state_.phase == Phase::kSetUp && scenario_.workload->suite->has(TestCommand::Kind::kFirst);
    const bool holds = state_.phase == Phase::kBoot || awaits_first;
    run_.chaos().hold_back(clients_start(scenario_), holds ? Time::never() : Time{});
  }

  /// A server also becomes available by staying up, which is no event.
  void wake_while_waiting() {
    constexpr Duration kInterval = 20_ms;
    if ((!scenario_.application && !has_commands_) || world_.now() < state_.wakes_at) return;
    Time earliest = faults_end();
    if (state_.phase == Phase::kBoot) earliest = clients_start(scenario_);
    else if (state_.phase == Phase::kRecover && have_commands_finished())
      earliest = earliest + kTimeToStart;
    else if (state_.phase != Phase::kFaults) return;
    state_.wakes_at = std::max(earliest, world_.now() + kInterval);
    run_.wake_at(state_.wakes_at);
  }

  Run& run_;
  const Scenario& scenario_;
  World& world_;
  ServerJournal& journal_;
  PhaseState& state_;
  bool has_commands_;
};

void advance_phases(Run& run) {
  ServerJournal& journal = run.world().history().shared<ServerJournal>();
  if (!run.over()) watch_member_changes(run, journal);
  if (!run.over()) advance_quorum_walk(run, journal);
  if (!run.over()) advance_replica_audit(run, journal);
  if (!run.over()) advance_survival_audit(run, journal);
  ServerPhases(run).advance();
  if (!run.over()) advance_episode_audits(run);
  if (!run.over() && journal.is_single_test) advance_single_test(run, journal);
}

}  // namespace

Duration ServerAuditor::continue_after_reads(Run& run) {
  return has_open_phase(run) ? 500_ms : Duration{};
}

/// The phase decides whether a fault that is due must wait.
bool PhaseMonitor::on_event(Run& run, const Step& step) {
  if (step.kind == Event::Kind::kAction) advance_phases(run);
  return true;
}

bool PhaseMonitor::after_event(Run& run, const Step& /*step*/) {
  advance_phases(run);
  return true;
}

bool has_open_phase(const Run& run) {
  const ServerJournal journal = server_journal(run.world());
  const Phase phase = journal.phases.phase;
  if (is_replica_audit_open(journal)) return true;
  if (runs_commands(run.scenario().workload)) return phase != Phase::kDone;
  if (phase == Phase::kAudit && is_in_episode_audit(journal)) return are_final_reads_advancing(run);
  return run.scenario().application && phase < Phase::kAudit;
}

void move_end_of_faults(Run& run, Time end) {
  ServerJournal& journal = run.world().history().shared<ServerJournal>();
  PhaseState& state = journal.phases;
  SEEDBED_ASSERT(state.phase == Phase::kFaults || !has_open_phase(run), "the audit is not over");
  detail::Auditor::of(run).move_end_of_faults(run, end);
  journal.cluster.audit = {};
  const Time now = run.world().now();
  if (state.phase != Phase::kFaults) {
    state = {.phase = Phase::kFaults,
             .faults_began_at = state.faults_began_at,
             .resumed_at = now,
             .is_control = state.is_control};
    journal.tests.has_passed_final_check = false;
    run.wake_at(now);
  }
  state.wakes_at = now;
  if (state.told == Phase::kFaults) run.wake_at(state.drivers_stop = end + run.scenario().calm);
}

}  // namespace seedbed::servers
