#include "protocols/workflow_engine/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/lib/traffic/backoff.h"

namespace seedbed::workflow_engine {

using Kind = Event::Kind;

namespace {

void fail_flow(const SagaId& id, std::string_view flaw, Report& report) {
  report.fail(std::string(flaw), {kEngine}, fmt::format("{} in flow {}", flaw, brief_text(id)));
}

Duration timeout_for(StepNumber step, const Engine& engine) {
  const Parameters& p = engine.parameters();
  return step == kNoStep ? p.task_timeout : engine.steps()[step].timeout.value_or(p.step_timeout);
}

Duration pause_after(std::uint32_t tries, StepNumber step, const Engine& engine) {
  if (step == kNoStep) return {};
  const Range<Duration> range = engine.steps()[step].backoff.value_or(engine.parameters().backoff);
  return traffic::Backoff{range.min, range.max}.without_jitter(tries);
}

}  // namespace

// --- history_is_valid

std::string_view HistoryIsValid::FlowState::objection(const Event& event,
                                                      const Engine& engine) const {
  const Workflow& steps = engine.steps();
  const StepNumber s = event.step;
  const auto unless = [](bool holds, std::string_view flaw) { return holds ? "" : flaw; };
  if (ended) return "an event follows the end";
  switch (event.kind) {
    case Kind::kTaskCompleted:
      return unless(version == 0 || version == event.version, "a run changes its version");
    case Kind::kStepScheduled:
      if (event.undoes) {
        return unless(backward && performing.empty() && (done - undone - undoing).contains(s) &&
                          undone.contains(steps.descendants(s) & done),
                      "a compensation is scheduled out of turn");
      }
      if (steps[s].pivot && engine.parameters().wait > Duration{} && !waited) {
        return "the pivot does not wait for its timer";
      }
      return unless(!backward && (steps.ready(done) - performing).contains(s),
                    "a step is scheduled out of turn");
    case Kind::kStepStarted:
      return unless((event.undoes ? undoing : performing).contains(s),
                    "a step that is not scheduled has a result");
    case Kind::kTimerStarted: return unless(!waited, "a timer is started again");
    case Kind::kFlowCompleted:
      return unless(!backward && done == steps.all(), "an unfinished flow is completed");
    case Kind::kFlowCompensated:
      return unless(backward && performing.empty() && undone == done,
                    "a flow is compensated too early");
    case Kind::kFlowContinued:
      return unless((performing | undoing).empty(), "a run ends while steps are in flight");
    default: return "";
  }
}

void HistoryIsValid::FlowState::apply(const Event& event) {
  StepSet& scheduled = event.undoes ? undoing : performing;
  switch (event.kind) {
    case Kind::kFlowStarted: version = 0; break;
    case Kind::kTaskCompleted: version = event.version; break;
    case Kind::kStepScheduled: scheduled.insert(event.step); break;
    case Kind::kStepStarted: scheduled.erase(event.step); break;  // It is written with the result.
    case Kind::kStepCompleted: (event.undoes ? undone : done).insert(event.step); break;
    case Kind::kStepFailed: backward = !event.undoes; break;  // The pivot cannot be undone.
    case Kind::kStepTimedOut:
      done.insert(event.step);
      backward = true;
      break;
    case Kind::kTimerFired: waited = true; break;
    case Kind::kFlowCompleted:
    case Kind::kFlowCompensated: ended = true; break;
    default: break;
  }
}

void HistoryIsValid::after(const Servers<Engine>& servers, NodeId n, const Engine& engine,
                           Report& report) {
  const bool has_written = std::exchange(writes_, engine.writes()) != engine.writes();
  if (!servers.exchange().handled) {  // A restart may have shortened any history.
    flows_.clear();
    for (const auto& [id, flow] : engine.flows()) follow(id, engine, report);
  } else if (has_written) {
    follow(engine.written(), engine, report);
  }
  check_messages(servers, report);
  const World& world = servers.world();
  if (!world.is_synced(n)) {
    if (!servers.overtakes_disk(n)) return;
    report.fail("a message does not wait for the disk", {n},
                "the engine sends a message before the history behind it is durable");
  } else if (has_written && world.durable(n).log<Batch>().size() != engine.writes()) {
    report.fail("the histories differ between memory and disk", {n},
                fmt::format("the engine has {} batches of events in memory and {} on its disk",
                            engine.writes(), world.durable(n).log<Batch>().size()));
  }
}

void HistoryIsValid::follow(const SagaId& id, const Engine& engine, Report& report) {
  report.examined();
  const Flow& flow = engine.flows().at(id);
  FlowState& state = flows_.try_emplace(id, FlowState{.order = flow.input.order}).first->second;
  for (; state.events < flow.history.size(); ++state.events) {
    const Event& event = flow.history[state.events];
    const std::string_view objection = state.objection(event, engine);
    if (!objection.empty()) fail_flow(id, objection, report);
    state.apply(event);
  }
  if (flow.input.order != state.order) fail_flow(id, "a new run has another order", report);
  if (flow.events_of_run() > engine.parameters().limit) {
    fail_flow(id, "a history exceeds its limit", report);
  }
}

void HistoryIsValid::check_messages(const Servers<Engine>& servers, Report& report) {
  if (const auto* m = servers.handled<workflow::Start>(); m && flows_[m->id].order != m->order) {
    fail_flow(m->id, "the engine does not run the client's order", report);
  }
  for (const auto& [worker, m] : servers.sent<StepTask>()) {
    const saga::Command& command = m->command;
    const FlowState& state = flows_[command.key.saga];
    const bool undoes = command.action == saga::Action::kUndo;
    const bool is_scheduled =
        (undoes ? state.undoing : state.performing).contains(command.key.step);
    if (is_scheduled && command.order == state.order) continue;
    fail_flow(command.key.saga, "a worker gets a step that is not scheduled", report);
  }
  for (const auto& [client, m] : servers.sent<workflow::Ended>()) {
    const FlowState& state = flows_[m->id];
    if (state.ended && state.backward == (m->outcome == Outcome::kCompensated)) continue;
    fail_flow(m->id, "the client is told a wrong outcome", report);
  }
}

// --- timers_are_kept

namespace {

void expect_timer(const World& world, TimerId timer, Duration delay, std::string_view what,
                  const SagaId& id, Report& report) {
  const std::optional<Time> due = world.timer_due(kEngine, timer);
  const Time expected = world.clock(kEngine).due(world.now(), delay);
  if (due == expected) return;
  const std::string_view flaw = !due              ? "is not set"
                                : *due < expected ? "is too short"
                                                  : "is too long";
  report.fail(fmt::format("{} {}", what, flaw), {kEngine},
              fmt::format("{} of flow {} {}: it must expire in {}", what, brief_text(id), flaw,
                          to_text(delay)));
}

/// After a restart, a step's timer must run for the time that its recorded attempt has left.
void expect_remaining_time(const World& world, const Engine& engine, const Attempt& attempt,
                           Report& report) {
  const Flow& flow = engine.flows().at(attempt.task.flow);
  const StepNumber step = attempt.task.step;
  const Duration full =
      attempt.has_timed_out ? pause_after(attempt.number, step, engine) : timeout_for(step, engine);
  const Duration left = attempt.due - world.clock(kEngine).wall(world.now());
  expect_timer(world, flow.find(step)->timer, std::clamp(left, Duration{}, full),
               attempt.has_timed_out ? "the pause before a retry" : "the timeout",
               attempt.task.flow, report);
}

/// The last durable attempt of each step that has no result yet.
std::map<std::pair<SagaId, StepNumber>, Attempt> open_attempts(const World& world,
                                                               const Engine& engine) {
  std::map<std::pair<SagaId, StepNumber>, Attempt> open;
  const SharedLog<Attempt> log = world.durable(kEngine).log<Attempt>();
  for (std::uint64_t i = 1; i <= log.last_index(); ++i) {
    const auto& [id, step] = log[i].task;
    const auto flow = engine.flows().find(id);
    const Task* const task = flow == engine.flows().end() ? nullptr : flow->second.find(step);
    if (task != nullptr && task->undoes == log[i].undoes) open[{id, step}] = log[i];
  }
  return open;
}

}  // namespace

void TimersAreKept::after(const Servers<Engine>& servers, NodeId, const Engine& engine,
                          Report& report) {
  if (servers.exchange().handled) return;
  const World& world = servers.world();
  if (!engine.flows().empty()) report.examined();
  for (const auto& [step, attempt] : open_attempts(world, engine)) {
    expect_remaining_time(world, engine, attempt, report);
  }
  const Time wall = world.clock(kEngine).wall(world.now());
  for (const auto& [id, flow] : engine.flows()) {
    const auto is_timer = [](const Event& e) {
      return e.kind == Kind::kTimerStarted || e.kind == Kind::kTimerFired;
    };
    const auto last = std::find_if(flow.history.rbegin(), flow.history.rend(), is_timer);
    if (last == flow.history.rend() || last->kind == Kind::kTimerFired) continue;
    const Duration left = std::clamp(last->due - wall, Duration{}, engine.parameters().wait);
    expect_timer(world, flow.timer, left, "the timer", id, report);
  }
}

// --- every_flow_ends

void EveryFlowEnds::when_settled(const Servers<Engine>& servers, Report& report) const {
  const Engine& engine = *servers[kEngine];
  const World& world = servers.world();
  const Time calm = world.settled_since();
  bool has_long_timer = false;
  for (const auto& [id, flow] : engine.flows()) {
    report.examined();
    if (flow.has_ended()) continue;
    // A step's timeout and backoff can be longer than the whole time since the last fault.
    const auto may_wait = [&](const Task& task) {
      return world.now() - calm <
             timeout_for(task.step, engine) + pause_after(task.tries, task.step, engine);
    };
    if (std::ranges::any_of(flow.tasks, may_wait)) {
      has_long_timer = true;
      continue;
    }
    return report.fail("a flow never ends", {kEngine},
                       fmt::format("flow {} is stuck at `{}`, and no flow has made progress for {}",
                                   brief_text(id), brief_text(flow.history.back()),
                                   to_text(world.now() - std::max(progress_at_, calm))));
  }
  if (has_long_timer)
    return report.skip("the run ended before a step's timeout and backoff had passed");
  check_threads(Servers<Worker>(world), engine, report);
}

void EveryFlowEnds::check_threads(const Servers<Worker>& servers, const Engine& engine,
                                  Report& report) {
  const Time now = servers.world().clock(kEngine).monotonic(servers.world().now());
  std::map<NodeId, std::uint32_t> polling;
  for (auto idle = engine.idle_; !idle.empty();) {
    const Engine::IdleThread thread = idle.pop();
    if (now - thread.asked <= kPoll * 2) ++polling[thread.worker];
  }
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    if (servers[n] == nullptr) continue;
    const auto stuck = std::ranges::count(servers[n]->threads_, true, &Worker::Thread::does_step);
    if (stuck == 0 && polling[n] == engine.parameters().threads) continue;
    report.fail("a worker's thread takes no more tasks", {n},
                fmt::format("all flows have ended, but of the {} threads on {}, {} are polling for "
                            "tasks and {} are waiting for a step",
                            engine.parameters().threads, to_text(n), polling[n], stuck));
  }
}

}  // namespace seedbed::workflow_engine
