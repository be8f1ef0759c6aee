#include "sim/programs/servers/audit/episodes.h"

#include <algorithm>
#include <span>

#include "sim/programs/servers/audit/boot.h"
#include "sim/programs/servers/audit/control_runs.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/checks/leaks.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::servers {

namespace {

constexpr Duration kLongestWaitInEpisode = 120_s;

class Episodes {
 public:
  Episodes(Run& run, ServerJournal& journal)
      : run_(run),
        plan_(run.scenario().chaos),
        journal_(journal),
        state_(journal.episodes),
        now_(run.world().now()) {}

  void advance() {
    constexpr Duration kInterval = 20_ms;  // Not every change of state is an event.
    if (state_.number == 0 && !journal_.audits_episodes &&
        can_pause_for_audits(run_.scenario(), journal_)) {
      journal_.audits_episodes = true;
      state_.least_end = Time{} + run_.scenario().duration;
    }
    if (state_.stage == Stage::kNotBegun) begin_next_episode();
    if (state_.stage == Stage::kStriking) strike();
    const bool repeats = advance_repeated_faults(run_, journal_);
    if (state_.stage == Stage::kEnding && !repeats && have_faults_ended()) begin_recovery();
    if (state_.stage == Stage::kWaiting) await_recovery();
    if (state_.stage != Stage::kOver && now_ >= state_.wakes_at)
      run_.wake_at(state_.wakes_at = now_ + kInterval);
  }

 private:
  using Stage = EpisodeState::Stage;

  /// `duration` does not limit an audited episode, so this ends a wait that has no other bound.
  bool has_waited_too_long() const {
    return journal_.audits_episodes && now_ - state_.since > kLongestWaitInEpisode;
  }

  std::span<const FaultRecord> records() const {
    return std::span(run_.chaos().records()).subspan(state_.first_record);
  }
  bool is_own(const FaultRecord& record) const {
    return record.entry < plan_.size() && plan_[record.entry].episode == state_.number &&
           !record.on.empty();
  }

  void begin_next_episode() {
    state_.stage = Stage::kOver;
    for (std::size_t i = 0; i < plan_.size(); ++i) {
      const bool is_sooner =
          state_.stage == Stage::kOver || plan_[i].episode < plan_[state_.step].episode;
      if (plan_[i].episode <= state_.number || !is_sooner) continue;
      state_.stage = Stage::kStriking;
      state_.step = i;
    }
    if (state_.stage == Stage::kOver) return;
    // No audit would follow a fault that met its request only now.
    for (traffic::RequestFault& armed : journal_.own_traffic().faults) {
      if (state_.number > 0 && is_own(run_.chaos().records()[armed.record])) armed.left = 0;
    }
    state_.number = plan_[state_.step].episode;
    state_.first_record = run_.chaos().records().size();
    begin_step(state_.step, std::exchange(state_.subjects, {}));
  }

  void begin_step(std::size_t entry, std::vector<NodeId> subjects) {
    state_.step = entry;
    state_.since = now_;
    run_.chaos().begin_step(run_.world(), entry, std::move(subjects));
  }

  void strike() {
    const ChaosEntry& step = plan_[state_.step];
    if (!run_.chaos().has_fired(state_.step)) {
      if (now_ - state_.since < *step.at - Time{} + step.spread + step.wait) return;
      if (step.after.empty() && !has_waited_too_long()) return;
    } else {
      const std::span<const FaultRecord> fired = records();
      const auto own = std::ranges::find(fired, state_.step, &FaultRecord::entry);
      for (std::size_t next = state_.step + 1; next < plan_.size() && !own->on.empty(); ++next) {
        if (plan_[next].episode == state_.number) return begin_step(next, own->on);
      }
      state_.subjects = own->on;
    }
    run_.chaos().cancel_step();
    state_.stage = Stage::kEnding;
  }

  bool awaits_request() const {
    return std::ranges::any_of(journal_.shared_traffic->faults, [this](const auto& armed) {
      const FaultRecord& record = run_.chaos().records()[armed.record];
      if (armed.strikes > 0 || armed.left == 0 || !is_own(record)) return false;
      return now_ + 1_ms < std::max(record.at + plan_[record.entry].wait, state_.least_end);
    });
  }

  bool have_faults_ended() const {
    if (awaits_request()) return false;
    if (now_ < journal_.request_struck_at) return false;  // A request is yet to be repeated.
    return std::ranges::none_of(records(), [this](const FaultRecord& record) {
      const bool ends_with_duration = state_.least_end > Time{} && !record.info->ends_itself;
      const bool is_over =
          ends_with_duration ? now_ + 1_ms >= state_.least_end : has_waited_too_long();
      return is_own(record) && record.info->end != nullptr &&
             (record.until ? record.until >= now_ : !is_over);
    });
  }

  void begin_recovery() {
    if (std::ranges::none_of(records(), [this](const auto& r) { return is_own(r); }))
      return begin_next_episode();
    // A promised recovery time runs only on a reliable network, and must include the wait below.
    if (journal_.audits_episodes && run_.scenario().promise.recovery_time) run_.world().calm_down();
    state_.stage = Stage::kWaiting;
    state_.since = now_;
    state_.completions = run_.world().history().completions();
    state_.successes = 0;
  }

  void await_recovery() {
    const History& history = run_.world().history();
    for (; state_.completions < history.completions(); ++state_.completions) {
      const auto op = history.completed(state_.completions);
      state_.successes += op.completion == Completion::kOk && op.invoked_at >= state_.since;
    }
    const bool works = has_recovered();
    if (!works && !is_recovery_overdue()) return;
    if (journal_.audits_episodes) begin_episode_audit(run_.scenario(), journal_);
    else if (works && may_go_on_without_audit()) begin_next_episode();
    else state_.stage = Stage::kOver;
  }

  /// If the clients cannot stop for an audit, a control run has it. Should that fail, this run
  /// omits the later episodes too, and so fails in the same way.
  bool may_go_on_without_audit() const {
    if (state_.last != 0) return state_.number < state_.last;
    return state_.number < std::ranges::max_element(plan_, {}, &ChaosEntry::episode)->episode &&
           passes_without_later_episodes(run_);
  }

  bool is_recovery_overdue() const {
    // With test commands, no audit would report a late recovery unless the promise bounds it.
    const Scenario& s = run_.scenario();
    if (runs_commands(s.workload) && (!s.promise.recovery_time || !journal_.audits_episodes))
      return has_waited_too_long();
    if (now_ < state_.wakes_at) return false;
    const Duration allowed = recovery_time(run_).value_or(Duration{});
    if (!journal_.audits_episodes || !s.workload || runs_commands(s.workload) ||
        s.calm == Duration{})
      return now_ - state_.since > allowed;
    // The audit itself allows the whole recovery time, so a long wait here would double it.
    const bool is_down = state_.successes == 0 || !are_servers_available(run_.world(), {});
    return now_ - state_.since > allowed / (is_down ? 10 : 4);
  }

  bool has_recovered() const {
    constexpr Duration kPause = 300_ms, kLongestReturn = 5_s;
    const std::optional<WorkloadConfig>& workload = run_.scenario().workload;
    if (!workload || runs_commands(workload)) {
      // Only a driver meets a fault on a request, and shows the damage of any other.
      const bool awaits_driver = workload && state_.successes == 0;
      return now_ - state_.since >= (awaits_driver ? kLongestReturn : kPause) &&
             are_servers_available(run_.world(), kTimeToStart);
    }
    // A client that has met an error reads each key before it writes again.
    const std::uint32_t needed = workload->kind == &kKvWorkload ? std::max(workload->keys, 2U) : 2;
    if (state_.successes < needed || !are_servers_available(run_.world(), {})) return false;
    // Only a server's clients show that it has rejoined the others, and they may have left it.
    for (NodeId n{1}; n.value <= journal_.servers.size(); ++n.value) {
      const ServerRecord& server = journal_.of(n);
      if (run_.world().is_member(n) && server.last_served && server.last_served < server.started_at)
        return now_ - state_.since >= kLongestReturn;
    }
    return true;
  }

  Run& run_;
  const ChaosPlan& plan_;
  ServerJournal& journal_;
  EpisodeState& state_;
  Time now_;
};

}  // namespace

void advance_episodes(Run& run, ServerJournal& journal) {
  if (journal.episodes.stage != EpisodeState::Stage::kOver) Episodes(run, journal).advance();
}

}  // namespace seedbed::servers
