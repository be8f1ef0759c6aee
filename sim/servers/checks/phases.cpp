#include "sim/servers/checks/phases.h"

#include <algorithm>
#include <utility>

#include "sim/run/figures.h"
#include "sim/run/recovery.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

/// A server that a fault has taken down does not count, because it may never return.
bool are_servers_available(const World& world, Duration margin) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (world.is_up(n) && !is_available(world, n, margin)) return false;
  }
  return true;
}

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

class Phases {
 public:
  explicit Phases(Run& run)
      : run_(run),
        scenario_(run.scenario()),
        world_(run.world()),
        journal_(world_.history().shared<ServerJournal>()),
        state_(journal_.phases),
        has_commands_(runs_commands(scenario_.workload)) {}

  void advance() {
    for (TestFailure& failure : std::exchange(journal_.tests.failures, {})) {
      if (failure.hangs_since && may_faults_delay(*failure.hangs_since)) continue;
      run_.report(
          {failure.check, std::move(failure.message), std::move(failure.shape), {failure.node}});
    }
    if (run_.over()) return;
    while (is_over()) begin(static_cast<Phase>(static_cast<int>(state_.phase) + 1));
    check_health_again();
    tell_commands();
    hold_faults();
    wake_while_waiting();
  }

  void begin(Phase phase) {
    state_.phase = phase;
    if (phase == Phase::kSetUp) end_boot();
    if (phase == Phase::kFaults) state_.health_checked_at.reset();
    if (phase == Phase::kRecover && (has_commands_ || state_.faults_end)) {
      run_.chaos().heal(world_);
      world_.calm_down();
    }
    if (phase == Phase::kDone && !has_commands_) run_.end_at(world_.now());
  }

 private:
  static constexpr Duration kShortestUptime = 100_ms;  // A server in a restart loop exits sooner.

  Time faults_end() const { return state_.faults_end.value_or(Time{} + scenario_.duration); }
  bool have_commands_finished() const {
    return !has_commands_ || journal_.tests.finished == state_.phase;
  }

  bool is_over() {
    const Time now = world_.now();
    switch (state_.phase) {
      case Phase::kBoot:
        return now >= clients_start(scenario_) &&
               (!scenario_.application || journal_.setup_completed_at ||
                now >= scenario_.clients_stop() || are_servers_available(world_, kShortestUptime));
      case Phase::kSetUp: return have_commands_finished();
      case Phase::kFaults: return now >= faults_end();
      case Phase::kRecover: return have_servers_recovered();
      case Phase::kAudit:
        return has_commands_ ? have_commands_finished()
                             : journal_.ends_early && is_verdict_known(run_);
      case Phase::kDone: break;
    }
    return false;
  }

  /// Whether a fault was active since then, or the services may still be recovering from one.
  bool may_faults_delay(Time since) const {
    const NetworkConfig& network = scenario_.world.network;
    const bool is_lossy = network.loss || network.corrupt || !network.links.empty();
    if (is_lossy && since < faults_end()) return true;
    const Duration recovery = recovery_time(run_).value_or(Duration{});
    return std::ranges::any_of(run_.chaos().records(), [&](const FaultRecord& fault) {
      const Time end = std::max(fault.until.value_or(fault.at), journal_.stops_ended_at);
      const bool may_last = !fault.until && (fault.info->end || fault.info->harm != Harm::kNone);
      return !fault.on.empty() && (may_last || end >= since || world_.now() < end + recovery);
    });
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

  bool have_servers_recovered() const {
    if (!state_.health_checked_at) return false;
    const Time since = std::max(*state_.health_checked_at, journal_.stops_ended_at);
    return are_servers_available(world_, kTimeToStart) ||
           world_.now() >= since + recovery_time(run_).value_or(Duration{});
  }

  void end_boot() {
    journal_.available_at = world_.now();
    if (!scenario_.application || world_.now() <= clients_start(scenario_)) return;
    for (NodeId n{1}; n.value <= world_.servers(); ++n.value) {
      if (world_.is_up(n)) world_.tell(n, LateEndOfWarmup{});
    }
  }

  /// The drivers go on through `calm`, so they end the phase `faults` by themselves.
  void tell_commands() {
    const NodeId machine{world_.servers() + 1};
    const Phase phase = state_.phase == Phase::kRecover ? Phase::kFaults : state_.phase;
    if (!has_commands_ || phase == state_.told || !world_.is_up(machine)) return;
    state_.told = phase;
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

}  // namespace

void advance_phases(Run& run) { Phases(run).advance(); }

bool has_open_phase(const Run& run) {
  const Phase phase = server_journal(run.world()).phases.phase;
  if (runs_commands(run.scenario().workload)) return phase != Phase::kDone;
  return run.scenario().application && phase < Phase::kAudit;
}

void repeat_phases(Run& run, Duration length) {
  PhaseState& state = run.world().history().shared<ServerJournal>().phases;
  SEEDBED_ASSERT(state.phase >= Phase::kAudit && !run.over(), "a round follows an audit");
  state.faults_end = run.world().now() + length;
  run.chaos().resume();
  Phases(run).begin(Phase::kFaults);
  advance_phases(run);
}

}  // namespace seedbed::detail
