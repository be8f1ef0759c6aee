// The members of Run that follow a schedule. A search and a scenario take their steps through the
// same code, so what the first finds, the second repeats.
#include "sim/run/run.h"

namespace seedbed {

/// Returns when the step with this index is prepared. An entry of `chaos` fires before the other
/// actions of its instant, so the writes that a crash keeps must reach the disk just before that,
/// and the servers must be ready for a call.
static Time time_to_prepare(const std::vector<ScheduleStep>& steps, std::size_t index) {
  const Time at = Time{} + kStepInterval * static_cast<std::int64_t>(index + 1);
  if (index >= steps.size()) return at;
  return steps[index].kept > 0 || steps[index].action == Stepper::Action::kCall ? at - 1_ns : at;
}

void Run::begin_schedule() {
  Stepper::freeze_clocks(world_);
  // This comes after the boots, and before the timers that they set.
  if (world_.nodes() > world_.servers()) world_.schedule_action(world_.now(), kHoldClients);
  world_.schedule_action(time_to_prepare(*scenario_->schedule, 0), kNextStep);
}

void Run::act_on_schedule(std::uint32_t action) {
  if (action == kHoldClients) return Stepper::hold_client_timers(world_);
  if (action == kHoldRequests) return Stepper::hold_requests(world_);
  if (action == kCalled) {  // An action may change a server without an event of that server.
    invariants_.look_at_all_servers(world_, report_);
    return flush_report();
  }
  if (action == kInstantEnds) return void(instant_ended_ = true);
  const std::vector<ScheduleStep>& steps = *scenario_->schedule;
  const auto choice =
      steps_taken_ < steps.size() ? choice_for(world_, steps[steps_taken_]) : std::nullopt;
  if (!choice) return phases_->end(*this);
  ++steps_taken_;
  prepare(*choice);
  if (choice->action == Stepper::Action::kCall) follow_call(*choice, world_.now() + 1_ns);
  world_.schedule_action(time_to_prepare(steps, steps_taken_), kNextStep);
}

/// A crash or a call is an entry of `chaos`, so that invariants and reports see it as any other.
void Run::prepare(const Stepper::Choice& choice) {
  if (choice.action == Stepper::Action::kCall) {  // It may reach any server.
    for (NodeId n{1}; n.value <= world_.servers(); ++n.value) {
      if (scenario_->protocol->draws_may_repeat) Stepper::repeat_draws(world_, n, false);
    }
    return;
  }
  const bool is_crash = choice.action == Stepper::Action::kCrash;
  if (is_crash) {
    Stepper::tear(world_, choice.node, choice.kept);
  } else {
    Stepper::begin(world_, choice);
  }
  if (choice.node.value > world_.servers()) {
    world_.schedule_action(world_.now(), kHoldClients);
  } else if (scenario_->protocol->draws_may_repeat) {
    Stepper::repeat_draws(world_, choice.node, is_crash);
  }
}

/// These actions come after the call, and before the handlers of the requests that it injects.
void Run::follow_call(const Stepper::Choice& call, Time at) {
  if (call.waits) world_.schedule_action(at, kHoldRequests);
  world_.schedule_action(at, kCalled);
}

void Run::take(const Stepper::Choice& choice) {
  if (choice.action == Stepper::Action::kCrash) inject(crash_of(choice.node, world_.now()));
  if (choice.action == Stepper::Action::kCall) {
    inject(detail::call_of(scenario_->protocol->actions[choice.call], choice.on, world_.now()));
    follow_call(choice, world_.now());
  }
  prepare(choice);
  finish_instant();
}

void Run::finish_instant() {
  instant_ended_ = false;
  Stepper::schedule_last(world_, kInstantEnds);
  while (!instant_ended_ && step()) {
  }
}

}  // namespace seedbed
